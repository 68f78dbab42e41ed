<!-- The next sitrep. It begins as a copy of the last one. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import type { Incident, Sitrep } from '$proto/incident_pb';
  import { PostKind } from '$proto/stakeholder_pb';
  import { incidents } from '../../api/cluster';
  import { link } from '../../api/link';
  import { MINUTE, wire } from '../../api/time';
  import { draft } from '../../parts/draft.svelte';
  import Problem from '../../parts/Problem.svelte';
  import { Sending } from '../../parts/sending.svelte';
  import WithoutQuorum from '../../parts/WithoutQuorum.svelte';
  import { asCommander } from './command';
  import { parts } from './SitrepParts.svelte';
  import { whoIsWorking } from './sitrepWho';

  let { incident, last, close }: { incident: Incident; last?: Sitrep; close: () => void } = $props();
  const sending = new Sending();
  const { fields, drop } = untrack(() =>
    draft(`sitrep ${incident.id}`, {
      whatIsBroken: last?.whatIsBroken ?? incident.title,
      impact: last?.impact ?? '',
      beingDone: last?.beingDone ?? '',
      who: whoIsWorking(incident, last),
      commander: incident.commander,
      minutes: 60,
    }),
  );

  // A draft may be older than a handoff, too.
  $effect(() => {
    if (fields.commander !== incident.commander) [fields.commander, fields.who] = [incident.commander, whoIsWorking(incident)];
  });

  let amending = $state(false);

  // A correction keeps what was true when the sitrep was posted.
  function amend(on: boolean) {
    const texts = [whoIsWorking(incident, last), last!.who];
    if (texts.includes(fields.who)) fields.who = texts[+on];
    amending = on;
  }

  async function onsubmit(event: Event) {
    event.preventDefault();
    const { minutes, whatIsBroken, impact, beingDone, who } = fields,
 four = { whatIsBroken, impact, beingDone, who },
      updateMask = { paths: ['what_is_broken', 'impact', 'being_done', 'who'] };
    const send = () =>
      amending
        ? incidents.amendSitrep({ ...asCommander(incident), sitrep: { number: last!.number, ...four }, updateMask })
        : incidents.postSitrep({ ...asCommander(incident), ...four, nextDueIn: wire(minutes * MINUTE) });
    if (!(await sending.run(send))) return;
    drop();
    close();
  }
</script>

<form class="stack tight" {onsubmit}>
  <div class="row">
    <h2>Sitrep {amending ? last?.number : $link.state === 'no quorum' ? '' : incident.lastSitrep + 1}</h2>
    <small class="end">Markdown is supported</small>
  </div>
  {#await import('./SitrepDraft.svelte') then { default: SitrepDraft }}
    <SitrepDraft incidentId={incident.id} onuse={(texts) => Object.assign(fields, texts)} />
  {:catch}
    <p class="dim">Drafts could not be loaded.</p>
  {/await}
  <div class="fields">
    {#each parts as [part, label] (part)}
      <label class="field">
        <span>{label}</span><textarea rows="3" dir="auto" required readonly={sending.busy} bind:value={fields[part]}
        ></textarea>
      </label>
    {/each}
  </div>
  {#if last?.number && (amending || $link.state !== 'no quorum')}<label class="tick">
      <input type="checkbox" bind:checked={() => amending, amend} /> Only correct sitrep {last.number}
    </label>{/if}
  {#if !sending.withoutQuorum}
    {#await import('./Recipients.svelte') then { default: Recipients }}
      <Recipients incidentId={incident.id} drill={incident.drill} visibility={incident.visibility} sitrep />
    {:catch}
      <p class="dim">The recipients could not be loaded.</p>
    {/await}
  {/if}
  <Problem text={sending.error} />
  <WithoutQuorum {sending} planned={amending ? undefined : { incidentId: incident.id, postKind: PostKind.SITREP }} />
  <footer class="actions">
    <label>
      Next in
      <select bind:value={fields.minutes} disabled={amending}>
        <option value={15}>15 minutes</option><option value={30}>30 minutes</option><option value={60}>
          1 hour
        </option><option value={240}>4 hours</option>
      </select>
    </label>
    <button type="button" class="plain" onclick={close}>{sending.busy ? 'Close' : 'Keep as draft'}</button>
    <button class="go" aria-disabled={sending.busy}>
      {sending.label(amending ? 'Correct sitrep' : 'Post sitrep')} <kbd>Ctrl ↵</kbd>
    </button>
  </footer>
</form>
