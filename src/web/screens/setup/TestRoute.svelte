<!-- The path that a test alert would take now: service, escalation policy, schedule and people. -->
<script lang="ts">
  import { AlertService, type SignalSchema } from '$proto/alert_pb';
  import { PageReasonKind } from '$proto/page_reason_pb';
  import type { Service } from '$proto/service_pb';
  import type { MessageInitShape } from '@bufbuild/protobuf';
  import { client } from '../../api/client';
  import { query } from '../../api/live';
  import { MINUTE, moment } from '../../api/time';
  import Avatar from '../../parts/Avatar.svelte';
  import Icon from '../../parts/Icon.svelte';
  import Name from '../../parts/Name.svelte';
  import Person from '../../parts/Person.svelte';
  import Problem from '../../parts/Problem.svelte';
  import type { Kind } from '../../shell/names.svelte';
  import { withLocalTimes } from '../services/status';

  interface Props {
    service: Service;
    signal: MessageInitShape<typeof SignalSchema>;
    reachable: boolean;
  }
  let { service, signal, reachable = $bindable() }: Props = $props();
  const answer = query(
    () => client(AlertService).simulateAlert({ service: service.name, signal }),
    ({ what }) => what.case === 'config',
    MINUTE,
  );
  // The people of the first step that reaches somebody.
  const reached = $derived($answer.data?.shadow ? [] : ($answer.data?.people.filter((one) => !one.unreachable) ?? []));
  const people = $derived(reached.filter(({ pagedAt }) => moment(pagedAt) === moment(reached[0].pagedAt)));
  const reason = $derived(people.at(0)?.reason);
  const stops: [string, Kind, string | undefined][] = $derived([
    ['Service', 'service', service.name],
    ['Escalation policy', 'policy', service.policy],
    ['Schedule', 'schedule', reason?.kind === PageReasonKind.ON_CALL ? reason.name : undefined],
  ]);

  $effect(() => {
    reachable = people.length > 0;
  });
</script>

<div class="route">
  {#each stops.filter(([, , id]) => id) as [label, kind, id] (kind)}
    <div><small>{label}</small><b><Name {kind} {id} /></b></div>
    <Icon name="arrow" class="dim wide" />
  {/each}
  <div>
    <small>{$answer.data?.holds.length ? 'Pages later' : 'Pages now'}</small>
    {#each people as { user } (user)}
      <b class="person"><Avatar {user} mini /><span><Person {user} quiet /></span></b>
    {:else}{#if $answer.data}<b class="fire">Nobody</b>{/if}{/each}
  </div>
</div>
<Problem text={$answer.error} />
{#each $answer.data?.notes ?? [] as note, i (i)}<small class="warn">{withLocalTimes(note)}</small>{/each}
{#if $answer.data && !people.length}
  <small class="warn">
    {$answer.data.shadow
      ? 'The service is in shadow mode.'
      : 'Someone in the escalation policy needs a verified contact method first.'}
  </small>
{/if}

<style>
  .route {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    justify-content: space-between;
    gap: var(--s2);
    padding: var(--s3) var(--s4);
    border: 1px solid var(--line);
    border-radius: var(--round-2);
    background: var(--canvas);
  }
  b {
    font-weight: 500;
  }
  @media (max-width: 47.99rem) {
    .route {
      display: grid;
      grid-template-columns: repeat(2, minmax(0, 1fr));
      align-items: start;
    }
    .person span {
      white-space: normal;
    }
  }
</style>
