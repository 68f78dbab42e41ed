<!-- A post-mortem that exists: its internal and its public version, each as a document or in the editor. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import type { Incident } from '$proto/incident_pb';
  import { DocumentFormat, PostmortemService, PostmortemState, PostmortemVersion } from '$proto/postmortem_pb';
  import type { GetPostmortemResponse, Postmortem } from '$proto/postmortem_pb';
  import { client } from '../../api/client';
  import { isOpen, numberOf, roomOf } from '../../api/incident';
  import { localDate, moment } from '../../api/time';
  import { download } from '../../api/words';
  import Empty from '../../parts/Empty.svelte';
  import PageHead from '../../parts/PageHead.svelte';
  import Problem from '../../parts/Problem.svelte';
  import type { Questionnaire } from '../../parts/Questions.svelte';
  import { Sending } from '../../parts/sending.svelte';
  import { offer } from '../../shell/actions.svelte';
  import { param } from '../../shell/router.svelte';
  import { me, nameOf } from '../../shell/who.svelte';
  import Actions from './Actions.svelte';
  import Document from './Document.svelte';
  import Editor from './Editor.svelte';
  import { partsOf, publicTitle, storedText } from './parts';
  import { internalStatus, publicStatus } from './status';
  import { textsOf } from './texts.svelte';

  let { response, incident }: { response: GetPostmortemResponse; incident: Incident } = $props();
  const postmortem = $derived(response.postmortem!), defaultTitle = $derived(response.defaultPublicTitle);
  const incidentId = untrack(() => incident.id), n = numberOf(incidentId);
  const service = client(PostmortemService), sending = new Sending(), texts = textsOf(() => postmortem);
  const decides = $derived(me.admin || (me.responds && [postmortem.owner, incident.commander].includes(me.name)));

  const view = param('version');
  const isPublic = $derived(view.value === 'public' && !postmortem.drill);
  const parts = $derived(partsOf(isPublic));
  const missing = $derived(parts.filter((part) => part !== publicTitle && !texts.text(part).trim()));
  const written = $derived(parts.some(texts.text));
  const unsaved = $derived(parts.some(texts.unsaved));
  const conflicted = $derived(parts.filter((part) => texts.conflicts(part).length));
  const status = $derived((isPublic ? publicStatus : internalStatus)(postmortem));
  const due = $derived(!isPublic && postmortem.state === PostmortemState.DRAFT);
  const published = $derived(isPublic ? postmortem.onStatusSite : postmortem.state === PostmortemState.PUBLISHED);
  const publishedAt = $derived((isPublic && postmortem.publicPublishedAt) || postmortem.publishedAt);
  const changed = $derived(published && (status.tone === 'warn' || unsaved));
  // A post-mortem from 0.7.0 or earlier may have one text for both versions.
  const shared = $derived(!postmortem.separateVersions && !!(postmortem.whatHappened || postmortem.remedy));
  const publishable = $derived(decides && !missing.length && !conflicted.length && !isOpen(incident) && (!published || changed));

  // The editor opens by itself for the owner of an unfinished draft, and for text that this browser has kept.
  let editing = $derived.by(() => {
    void isPublic;
    return untrack(() => me.responds && (unsaved || parts.some(texts.kept) || (due && missing.length > 0 && postmortem.owner === me.name)));
  });

  let asked = $state.raw<Questionnaire>(), publishing = $state.raw<Postmortem>();
  const ask = (choose: (all: typeof import('./questions')) => Questionnaire | Promise<Questionnaire>) => () =>
    sending.run(async () => (asked = await choose(await import('./questions'))));
  const addAction = ask((all) => all.addAction(incident));

  // The dialog gets the text that was on the screen, and publishes no other text unseen.
  const publish = () => sending.run(async () => {
    const seen = Object.fromEntries(parts.map((part) => [part.field, texts.text(part)]));
    await texts.save(...parts);
    if (unsaved) editing = true; // the field says why
    else publishing = { ...texts.latest(), ...seen };
  });

  const version = $derived(isPublic ? PostmortemVersion.PUBLIC : PostmortemVersion.INTERNAL);
  // After a reopening, the post-mortem is due again, and still has its published text.
  const hasOtherPublishedText = $derived(changed || (!isPublic && !published && !!postmortem.publishedAt));
  const publishedSecond = $derived(publishedAt?.seconds);
  let showsHistory = $state(false);
  let asPublished = $derived.by<Postmortem | undefined>(() => void [isPublic, publishedSecond]);
  const readPublished = () => sending.run(async () => {
    asPublished = (await service.getPostmortem({ incidentId, withAlerts: true, published: version })).postmortem;
  });

  const save = (format: DocumentFormat, ending: string, type: string) => () => sending.run(async () => {
    if (me.responds && !asPublished) await texts.save(...parts);
    download(`${incidentId}${isPublic ? '-public' : ''}.${ending}`, type, (await service.exportPostmortem({ incidentId, format, version, published: !!asPublished })).document);
  });

  // Shared text is no public version until it is on the status page.
  const exportable = $derived(!isPublic || !!asPublished || (written && (!shared || published)));
  const only = $derived(`--only ${isPublic ? 'public' : 'internal'}`);
  const exported = $derived(asPublished ? `${only} --published` : only);
  const more = $derived([
    { label: 'History', cli: `postmortem history ${n}`, run: () => (showsHistory = true) },
    exportable && { label: 'Export as Markdown', cli: `postmortem export ${n} ${exported}`, run: save(DocumentFormat.MARKDOWN, 'md', 'text/markdown') },
    exportable && { label: 'Export as HTML', cli: `postmortem export ${n} html ${exported}`, run: save(DocumentFormat.HTML, 'html', 'text/html') },
    decides && !isPublic && { label: 'Change owner', cli: `postmortem assign ${n} NAME`, run: ask((all) => all.changeOwner(postmortem)) },
    decides && due && { label: 'Skip post-mortem', cli: `postmortem waive ${n} REASON`, run: ask((all) => all.skip(postmortem)) },
    decides && isPublic && published && { label: 'Remove from the status page', cli: `postmortem withdraw ${n}`, run: ask((all) => all.withdraw(postmortem)) },
  ].filter((action) => !!action));
  offer(() => [
    publishable && !asPublished && { label: 'Publish', cli: `postmortem publish ${n} ${only}`, run: publish },
    me.responds && { label: 'Add action item', key: 't', cli: `action add ${n} TITLE --owner NAME --by TIME`, run: addAction },
    ...more,
  ]);
</script>

{#snippet tab(name: string, search: string, current: boolean, { text, tone }: typeof status)}
  <a class="tab" href="{roomOf(n)}/review{search}" aria-current={current ? 'page' : undefined}>{name} <span class={['badge', tone]}>{text}</span></a>
{/snippet}
{#snippet actions()}<Actions {postmortem} {incident} {ask} />{/snippet}
{#snippet buttons()}<div class="actions">{#each more as { label, run } (label)}<button class="compact" onclick={run}>{label}</button>{/each}</div>{/snippet}
{#snippet failed()}<Problem text="A part of this page could not be loaded. Check your connection and reload." />{/snippet}

<PageHead title="Post-mortem: {incident.title}" parent={[incidentId, roomOf(n)]} text="Owner: {nameOf(postmortem.owner)}">
  {#if me.responds && !asPublished && (editing || written || !isPublic)}<button onclick={() => (editing = !editing)}>{editing ? 'Preview' : 'Edit'}</button>{/if}
  {#if publishable && !asPublished}<button class="go" onclick={publish}>{published ? 'Publish changes' : 'Publish'}</button>{/if}
</PageHead>
{#if !postmortem.drill}
  <nav class="tabs" aria-label="Versions">
    {@render tab('Internal', '', !isPublic, internalStatus(postmortem))}
    {@render tab('Public', '?version=public', isPublic, publicStatus(postmortem))}
  </nav>
{/if}
<Problem text={sending.error} />

{#if asPublished}
  {const shown = $derived(asPublished)}
  <div class="notice ok">
    <p role="status"><b>This is the text as published</b> on {localDate(moment(publishedAt))}, without later changes.</p>
    <button class="compact" onclick={() => (asPublished = undefined)}>Show the draft</button>
  </div>
  <Document postmortem={shown} {incident} texts={{ text: (part) => storedText(shown, part) }} {isPublic} {defaultTitle} outage={response.outageSummary}>{@render actions()}</Document>
  {@render buttons()}
{:else if isPublic && !written && !editing && !published}
  <div class="card">
    <Empty title="No public version" text="Customers never see the internal version. To explain the incident on your status page, write a version for them.">
      {#if me.responds}<button class="go" onclick={() => (editing = true)}>Write public version</button>{/if}
    </Empty>
  </div>
{:else}
  <div class={['notice', { ok: published && !changed, warn: changed || due }]}>
    <p role="status">
      {#if published}
        <b>Published {isPublic ? 'on the status page' : 'internally'}</b> on {localDate(moment(publishedAt))}.
        {changed ? 'It has unpublished changes.' : ''}
        {#if isPublic && response.publicUrl}<a href={response.publicUrl}>View on the status page</a>{/if}
      {:else if !isPublic && !due}
        <b>Skipped:</b> <bdi>{postmortem.waivedBecause}</bdi>
      {:else}
        <b>{missing.length || conflicted.length ? 'Draft.' : 'Ready to publish.'}</b>
        {isPublic ? 'Customers see this version once it is published.' : shared && postmortem.onStatusSite ? '' : 'This version never goes to the status page.'}
      {/if}
      {#if shared && !isPublic && postmortem.onStatusSite}The status page has the same text, but edits here stay internal.{/if}
      {#if conflicted.length}Settle the conflict in {conflicted.map(({ label }) => `“${label}”`).join(', ')} before you publish.
      {:else if missing.length && (published || due || isPublic)}Still to write: {missing.map(({ label }) => `“${label}”`).join(', ')}.
      {:else if isOpen(incident)}The incident is open again. Resolve it before you publish.
      {:else if !decides && me.responds && (due || changed || (isPublic && !published))}The owner, the commander or an admin can publish it.{/if}
    </p>
    {#if hasOtherPublishedText}<button class="compact" onclick={readPublished}>Show the published text</button>{/if}
  </div>
  {#if editing}
    <Editor {texts} {isPublic} {defaultTitle} />
    {#if !isPublic}
      <div class="card body">{@render actions()}</div>
      {#await import('./Picks.svelte') then { default: Picks }}<Picks {postmortem} />{:catch}{@render failed()}{/await}
    {/if}
  {:else}
    {#if parts.some((part) => texts.error(part) || texts.conflicts(part).length)}<Problem text="Some of this text is not saved. Choose Edit to see why." />{/if}
    <Document {postmortem} {incident} {texts} {isPublic} {defaultTitle} outage={response.outageSummary}>{@render actions()}</Document>
  {/if}
  {#if !isPublic && !postmortem.drill}
    {#await import('./Dependencies.svelte') then { default: Dependencies }}<Dependencies {incidentId} />{:catch}{@render failed()}{/await}
  {/if}
  {@render buttons()}
{/if}

{#if asked}
  {#await import('../../parts/Questions.svelte') then { default: Questions }}<Questions ask={asked} onclose={() => (asked = undefined)} />{:catch}{@render failed()}{/await}
{/if}
{#if showsHistory}
  {#await import('./History.svelte') then { default: History }}<History {texts} {parts} onclose={() => (showsHistory = false)} />{:catch}{@render failed()}{/await}
{/if}
{#if publishing}
  {#await import('./Publish.svelte') then { default: Publish }}
    <Publish postmortem={publishing} {isPublic} {defaultTitle} onclose={() => (publishing = undefined)} />
  {:catch}{@render failed()}{/await}
{/if}
