<!-- The next sitrep. It begins as a copy of the last one. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import type { GetBriefResponse, Incident, Sitrep } from '$proto/incident_pb';
  import { PostKind } from '$proto/stakeholder_pb';
  import { revisionOf } from '../../api/client';
  import { incidents } from '../../api/cluster';
  import { link } from '../../api/link';
  import { MINUTE, span, wire } from '../../api/time';
  import { count } from '../../api/words';
  import IncidentConflicts from '../../forms/IncidentConflicts.svelte';
  import { IncidentEdit, keepCurrent, type Version } from '../../forms/incidentEdit.svelte';
  import Problem from '../../parts/Problem.svelte';
  import { Sending } from '../../parts/sending.svelte';
  import Steady from '../../parts/Steady.svelte';
  import WithoutQuorum from '../../parts/WithoutQuorum.svelte';
  import { asCommander } from './command';
  import { parts } from './SitrepParts.svelte';
  import { whoIsWorking } from './sitrepWho';

  type Fields = Record<(typeof parts)[number][0], string> & { minutes: number };

  let { brief, incident, close }: { brief: GetBriefResponse; incident: Incident; close: () => void } = $props();
  const sending = new Sending(),
    incidentId = untrack(() => incident.id);
  const last = $derived(brief.sitrep);
  let amended = $state(0); // the number of the sitrep that is being corrected

  const minutesOf = ({ sitrepInterval }: GetBriefResponse) => Math.round(span(sitrepInterval) / MINUTE) || 60;

  function successorOf(read: GetBriefResponse): Version<Fields> {
    const { whatIsBroken = read.incident!.title, impact = '', beingDone = '' } = read.sitrep ?? {};
    const who = whoIsWorking(read.incident!, read.sitrep);
    return { value: { whatIsBroken, impact, beingDone, who, minutes: minutesOf(read) }, revision: revisionOf(read) };
  }

  // A correction keeps what was true when the sitrep was posted.
  function correctionOf(sitrep: Sitrep): Version<Fields> {
    const { whatIsBroken, impact, beingDone, who } = sitrep;
    return { value: { whatIsBroken, impact, beingDone, who, minutes: minutesOf(brief) }, revision: revisionOf(sitrep) };
  }

  const reload = async () =>
    amended
      ? correctionOf((await incidents.listSitreps({ incidentId, number: amended })).sitreps[0])
      : successorOf(await incidents.getBrief({ incidentId }));
  const edit = new IncidentEdit({
    stored: untrack(() => successorOf(brief)),
    reload,
    shown: (key) => parts.filter(([part]) => part === key).map(([, label]) => ({ label }))[0],
    draft: `sitrep ${incidentId}`,
  });
  const fields = edit.value;
  const verb = $derived(amended ? 'Correct sitrep' : 'Post sitrep');
  const intervals = $derived([...new Set([15, 30, 60, 240, minutesOf(brief), fields.minutes])].sort((a, b) => a - b));
  keepCurrent(edit, () => (!amended ? successorOf(brief) : last?.number === amended ? correctionOf(last) : undefined));

  function amend(on: boolean) {
    amended = on ? last!.number : 0;
    edit.switchTo(on ? correctionOf(last!) : successorOf(brief));
  }

  function post(readSeq: bigint) {
    const { minutes, whatIsBroken, impact, beingDone, who } = fields;
    return incidents.postSitrep({
      ...asCommander(incident),
      readSeq,
      whatIsBroken,
      impact,
      beingDone,
      who,
      nextDueIn: wire(minutes * MINUTE),
    });
  }

  async function correct(readSeq: bigint, keys: string[]) {
    const { whatIsBroken, impact, beingDone, who } = fields;
    const paths = keys.filter((key) => edit.shown(key)).map((key) => key.replace(/[A-Z]/g, '_$&').toLowerCase());
    const sitrep = { number: amended, whatIsBroken, impact, beingDone, who };
    if (paths.length) await incidents.amendSitrep({ ...asCommander(incident), readSeq, sitrep, updateMask: { paths } });
  }

  async function onsubmit(event: Event) {
    event.preventDefault();
    if (!(await sending.run(() => (amended ? edit.update(correct) : edit.post(post))))) return;
    edit.discard();
    close();
  }
</script>

<form class="stack tight" {onsubmit}>
  <div class="row">
    <h2>Sitrep {amended || ($link.state === 'no quorum' ? '' : incident.lastSitrep + 1)}</h2>
    <small class="end">Markdown is supported</small>
  </div>
  <IncidentConflicts
    {edit}
    postHeading={amended ? undefined : 'There is newer information than when you began this sitrep.'}
  />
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
  {#if last?.number && (amended || $link.state !== 'no quorum')}<label class="tick">
      <input type="checkbox" bind:checked={() => amended !== 0, amend} /> Only correct sitrep {amended || last.number}
    </label>{/if}
  {#if !sending.withoutQuorum}
    {#await import('./Recipients.svelte') then { default: Recipients }}
      <Recipients incidentId={incident.id} drill={incident.drill} visibility={incident.visibility} sitrep />
    {:catch}
      <p class="dim">The recipients could not be loaded.</p>
    {/await}
  {/if}
  <Problem text={sending.error} />
  <WithoutQuorum {sending} planned={amended ? undefined : { incidentId: incident.id, postKind: PostKind.SITREP }} />
  <footer class="actions">
    <label>
      Next in
      <select bind:value={fields.minutes} disabled={amended !== 0}>
        {#each intervals as minutes (minutes)}
          <option value={minutes}>{minutes % 60 ? count(minutes, 'minute') : count(minutes / 60, 'hour')}</option>
        {/each}
      </select>
    </label>
    <button type="button" class="plain" onclick={close}>
      <Steady text={sending.busy ? 'Close' : 'Keep as draft'} fits={['Keep as draft']} />
    </button>
    <button class="go" aria-disabled={sending.busy}>
      <Steady text={sending.label(verb)} fits={[sending.confirmation(verb)]} />
      <kbd>Ctrl ↵</kbd>
    </button>
  </footer>
</form>
