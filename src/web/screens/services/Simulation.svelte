<!-- Who a new alert of a service would page. -->
<script lang="ts">
  import { AlertService, AlertSeverity } from '$proto/alert_pb';
  import { plainReason } from '../../api/alert';
  import { client } from '../../api/client';
  import { query } from '../../api/live';
  import { clock, duration, fromField, MINUTE, moment, wire } from '../../api/time';
  import { capitalise } from '../../api/words';
  import Avatar from '../../parts/Avatar.svelte';
  import Problem from '../../parts/Problem.svelte';
  import { me, nameOf } from '../../shell/who.svelte';
  import { severities, withLocalTimes } from './status';

  const { service }: { service: string } = $props();
  let severity = $state(AlertSeverity.CRITICAL),
    time = $state('');

  const answer = query(
    async () => {
      const start = time ? fromField(time) : clock();
      return {
        start,
        ...(await client(AlertService).simulateAlert({
          service,
          signal: { severity },
          at: time ? wire(start) : undefined,
        })),
      };
    },
    ({ what }) => what.case === 'config',
    MINUTE,
  );
  const delay = (ms: number) => (ms < MINUTE / 2 ? 'At once' : `+${duration(Math.round(ms / MINUTE) * MINUTE)}`);
</script>

<section class="card first">
  <header>
    <div>
      <h2>Who would be paged{time || $answer.data?.shadow ? '' : ' now'}</h2>
      <small>
        {$answer.data?.shadow ? 'After shadow mode ends. Until then, nobody is paged.' : 'If nobody acknowledges.'}
      </small>
    </div>
  </header>
  <div class="body stack">
    <div class="inline">
      <select aria-label="Severity" bind:value={severity} onchange={answer.reload}>
        {#each severities as { value, label } (value)}<option {value}>{label}</option>{/each}
      </select>
      <input
        class="grow"
        type="datetime-local"
        aria-label="At another time"
        bind:value={time}
        onchange={answer.reload}
      />
    </div>
    <Problem text={$answer.error} />
    {#if $answer.data}
      {const { people, notes, start } = $derived($answer.data)}
      <ol class="timeline">
        {#each people as { user, whyDescription, pagedAt, unreachable, expected }, i (i)}
          <li>
            <span class="when">{delay(moment(expected?.sentAt ?? pagedAt) - start)}</span><Avatar {user} />
            <span class="grow">
              <b>
                <bdi>{nameOf(user)}</bdi>
                {#if unreachable}<span class="badge fire">Cannot be paged</span>{:else if expected?.problem}<span
                    class="badge fire"
                  >
                    Cannot be woken
                  </span>{:else if user === me.name}<span class="badge you"> You </span>{/if}
              </b>
              <small>{capitalise(plainReason(whyDescription))}</small>
              {#if expected}<small>
                  {unreachable ? capitalise(expected.description) : `By ${expected.description}`}
                </small>{/if}
            </span>
          </li>
        {:else}<li class="warn">Nobody would be paged.</li>{/each}
      </ol>
      {#each notes as note, i (i)}<small>{withLocalTimes(note)}</small>{/each}
    {/if}
  </div>
</section>

<style>
  section.card > div.body {
    align-content: start;
  }
  .timeline > li {
    position: relative;
    display: flex;
    gap: 0.75rem;
  }
  .timeline > li:not(:last-child) {
    padding-bottom: 1.125rem;
  }
  .timeline > li:not(:last-child)::before {
    content: '';
    position: absolute;
    inset: 2.25rem auto 0.25rem 4.97rem;
    border-left: 1px solid var(--line-2);
  }
  .timeline small {
    display: block;
  }
  .timeline b {
    font-weight: 500;
  }
  .when {
    flex: none;
    width: 3.25rem;
    padding-top: 0.375rem;
    color: var(--ink-2);
    font-size: 0.8125rem;
    text-align: right;
    white-space: nowrap;
  }
</style>
