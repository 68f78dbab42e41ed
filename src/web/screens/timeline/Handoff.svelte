<!-- What the person on call in a schedule inherits, and the notes between shifts. -->
<script lang="ts">
  import { AlertState } from '$proto/alert_pb';
  import type { HandoffAlert, HandoffNote } from '$proto/shift_pb';
  import { query } from '../../api/live';
  import { MINUTE, moment, wallClock } from '../../api/time';
  import { changes, count } from '../../api/words';
  import Avatar from '../../parts/Avatar.svelte';
  import Icon from '../../parts/Icon.svelte';
  import Name from '../../parts/Name.svelte';
  import Problem from '../../parts/Problem.svelte';
  import { resourceName } from '../../shell/names.svelte';
  import { me } from '../../shell/who.svelte';
  import { concernsShifts, names } from '../oncall/shifts';
  import { shiftService } from './lanes';

  const { schedule, named = false }: { schedule: string; named?: boolean } = $props();
  const answer = query(
    () => shiftService.getHandoff({ schedule }),
    (event) =>
      event.what.case === 'pager' ||
      !!event.incidentId ||
      concernsShifts(event) ||
      changes('silence', 'policy', 'service')(event),
    MINUTE,
  );
  const title = $derived(named ? `Handoff of ${resourceName('schedule', schedule)}` : 'Handoff');
  let writing = $state(false);

  const until = (at?: HandoffAlert['ackEndsAt']) => (at ? ` until ${wallClock(moment(at))}` : '');
  const statusOf = ({ state, acknowledgedBy, waiting }: HandoffAlert) =>
    waiting
      ? 'Waiting'
      : state === AlertState.ACKNOWLEDGED
        ? `Acknowledged by ${names([acknowledgedBy])}`
        : state === AlertState.SILENCED
          ? 'Silenced'
          : 'Triggered';
</script>

{#snippet note({ author, text, writtenAt }: HandoffNote, to: string[])}
  <li>
    <Avatar user={author} />
    <div class="grow">
      <small>
        Note from {names([author])} to {to.length ? names(to) : 'the next shift'} · {wallClock(moment(writtenAt))}
      </small>
      <p dir="auto">{text}</p>
    </div>
  </li>
{/snippet}

{#snippet row(href: string, text: string, service: string, status: string)}
  <li>
    <a class="grow" {href}>
      <b><bdi>{text}</bdi></b>
      <small>
        {#if service}<Name kind="service" id={service} />{:else}All services{/if} · {status}
      </small>
    </a>
  </li>
{/snippet}

<Problem text={$answer.error} />
{#if $answer.data?.handoff}
  {const h = $derived($answer.data.handoff)}
  {const onCall = $derived(h.users.includes(me.name))}
  {const draft = $derived(
    (onCall ? h.outgoingNotes : [...h.outgoingNotes, ...h.notes]).find(({ author }) => author === me.name),
  )}
  {const listed = $derived(h.openAlerts.length + h.snoozedAlerts.length + h.silences.length)}
  {const all = $derived(h.openCount + h.snoozedCount + h.silenceCount)}
  <section class="card" aria-label={title}>
    <header class="wrap">
      <div class="grow">
        <h2><bdi>{title}</bdi></h2>
        {#if !all}<small>No alerts are open, and no silences are active.</small>{/if}
      </div>
      {#if me.responds && (onCall || h.previous.includes(me.name))}
        <button class="compact" onclick={() => (writing = true)}>{draft ? 'Edit your note' : 'Leave a note'}</button>
      {/if}
    </header>
    {#if h.notes.length + h.outgoingNotes.length}
      <ul class="list top">
        {#each h.notes as one (one.author)}{@render note(one, h.users)}{/each}
        {#each h.outgoingNotes as one (one.author)}{@render note(
            one,
            h.next.filter((user) => user !== one.author),
          )}{/each}
      </ul>
    {/if}
    {#if h.incidents.length}
      <ul class="list">
        {#each h.incidents as incident (incident.id)}
          <li>
            <a class="grow" href="/i/{incident.id}">
              <b><bdi>{incident.title}</bdi></b>
              <small>{incident.id} · SEV{incident.severity} · Commander: {names([incident.commander])}</small>
            </a>
          </li>
        {/each}
        {#if h.incidentCount > h.incidents.length}
          <li class="dim">and {count(h.incidentCount - h.incidents.length, 'more open incident')}</li>
        {/if}
      </ul>
    {/if}
    {#if all}
      <details class="fold">
        <summary>
          <span class="grow">
            {h.incomplete ? 'At least ' : ''}{count(h.openCount, 'open alert')}, {count(
              h.snoozedCount,
              'snoozed alert',
            )},
            {count(h.silenceCount, 'active silence')}
          </span>
          <Icon name="down" />
        </summary>
        <ul class="list">
          {#each h.openAlerts as alert (alert.id)}
            {@render row(
              `/alerts/${alert.id.slice(4)}`,
              [alert.title, alert.subject].filter(Boolean).join(': '),
              alert.service,
              statusOf(alert),
            )}
          {/each}
          {#each h.snoozedAlerts as { id, title: text, service, acknowledgedBy, ackEndsAt } (id)}
            {@render row(
              `/alerts/${id.slice(4)}`,
              text,
              service,
              `Snoozed by ${names([acknowledgedBy])}${until(ackEndsAt)}`,
            )}
          {/each}
          {#each h.silences as silence (silence.name)}
            {@render row(
              `/silences/${silence.name}`,
              silence.title,
              silence.service,
              `Silenced${until(silence.endsAt)}`,
            )}
          {/each}
          {#if all > listed}<li class="dim">and {all - listed} more</li>{/if}
        </ul>
      </details>
    {/if}
  </section>
  {#if writing}
    {#await import('./NoteDialog.svelte') then { default: NoteDialog }}
      <NoteDialog handoff={h} saved={draft?.text ?? ''} onclose={() => (writing = false)} />
    {/await}
  {/if}
{/if}

<style>
  header:last-child {
    border-bottom: 0;
  }
  ul + ul,
  ul + details,
  details ul {
    border-top: 1px solid var(--line);
  }
  p {
    white-space: pre-wrap;
  }
</style>
