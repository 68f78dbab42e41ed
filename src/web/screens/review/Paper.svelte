<!-- A post-mortem that exists. A part is saved when its field is left; until then this browser keeps it. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { Code, ConnectError } from '@connectrpc/connect';
  import type { Incident } from '$proto/incident_pb';
  import { DocumentFormat, PostmortemService, PostmortemState, type Postmortem } from '$proto/postmortem_pb';
  import { client } from '../../api/client';
  import { numberOf, roomOf } from '../../api/incident';
  import { duration, moment, utcDate } from '../../api/time';
  import { draft } from '../../parts/draft.svelte';
  import Mark from '../../parts/Mark.svelte';
  import Person from '../../parts/Person.svelte';
  import Problem from '../../parts/Problem.svelte';
  import Questions, { typeNumber, type Questionnaire } from '../../parts/Questions.svelte';
  import { Sending } from '../../parts/sending.svelte';
  import { offer } from '../../shell/actions.svelte';
  import { me } from '../../shell/who.svelte';
  import { responders } from '../room/questions';
  import Actions from './Actions.svelte';
  import Picks from './Picks.svelte';

  const parts = [
    ['apology', 'apology', 'Apologize', 'Say that you are sorry, and to whom'],
    ['whatHappened', 'what_happened', 'Show that the events are understood', 'What happened, in order, and why it could'],
    ['remedy', 'remedy', 'Explain the remedy', 'What changes, so that it does not happen again'],
  ] as const;
  type Part = (typeof parts)[number];

  let { postmortem, incident }: { postmortem: Postmortem; incident: Incident } = $props();
  const incidentId = untrack(() => incident.id), n = numberOf(incidentId);
  const service = client(PostmortemService), exporting = new Sending();
  const decides = $derived(me.admin || [postmortem.owner, incident.commander].includes(me.name));
  const published = $derived(postmortem.state === PostmortemState.PUBLISHED);

  // What was typed, and the text that it was typed over.
  const { fields: mine } = draft(`review ${incidentId}`, {} as Partial<Record<Part[0], { text: string; over: string }>>);
  const saving = { apology: new Sending(), whatHappened: new Sending(), remedy: new Sending() };
  const textOf = ([part]: Part) => mine[part]?.text ?? postmortem[part];
  const overtaken = ([part]: Part) => !!mine[part] && ![mine[part].over, mine[part].text].includes(postmortem[part]);
  const missing = $derived(parts.filter((part) => !textOf(part).trim()).length);
  const changed = $derived(postmortem.edited || parts.some(([part]) => mine[part]));

  $effect(() => {
    for (const [part] of parts) if (mine[part]?.text === postmortem[part]) delete mine[part];
  });

  let saved: Promise<unknown> = Promise.resolve();
  function save([part, path]: Part) {
    return (saved = saved.then(() => mine[part] && saving[part].run(async () => {
      const typed = mine[part]!, { text } = typed;
      await service.updatePostmortem({ postmortem: { incidentId, [part]: text }, updateMask: { paths: [path] } });
      typed.over = text;
    })));
  }

  let ask = $state.raw<Questionnaire>();
  function publish() {
    const inside: [string, string] = ['', 'The company'], outside: [string, string] = ['site', 'Customers, too: the three parts go to the status site'];
    ask = {
      title: `Publish the post-mortem of ${incidentId}`, verb: 'Publish',
      fields: [{ label: 'Who reads it', choices: incident.drill ? [inside] : [inside, outside], value: postmortem.onStatusSite ? 'site' : '', optional: true }, typeNumber(n)],
      async submit(where) {
        for (const part of parts) if (!overtaken(part)) await save(part);
        const unsaved = parts.find((part) => saving[part[0]].error || overtaken(part));
        if (unsaved) throw new ConnectError(`“${unsaved[2]}” is not saved. See there why.`, Code.Aborted);
        await service.publishPostmortem({ incidentId, onStatusSite: where === 'site' });
      },
    };
  }
  const waive = () => (ask = { title: 'Do without a post-mortem', verb: 'Do without', fields: [{ label: 'Why none is needed' }],
    submit: (reason) => service.waivePostmortem({ incidentId, reason }) });
  const handOn = () => (ask = { title: 'Name another owner', verb: 'Name owner', fields: [{ label: 'Owner', choices: responders(), value: postmortem.owner }],
    submit: (owner) => service.updatePostmortem({ postmortem: { incidentId, owner }, updateMask: { paths: ['owner'] } }) });

  const download = (format: DocumentFormat, ending: string) => exporting.run(async () => {
    await saved;
    const href = URL.createObjectURL(new Blob([(await service.exportPostmortem({ incidentId, format })).document]));
    Object.assign(document.createElement('a'), { href, download: `${incidentId}.${ending}` }).click();
    URL.revokeObjectURL(href);
  });

  const more = $derived([
    { label: 'Export as Markdown', cli: `postmortem export ${n}`, run: () => download(DocumentFormat.MARKDOWN, 'md') },
    { label: 'Export as HTML', cli: `postmortem export ${n} html`, run: () => download(DocumentFormat.HTML, 'html') },
    decides && { label: 'Name another owner', cli: `postmortem assign ${n} NAME`, run: handOn },
    decides && postmortem.state === PostmortemState.DRAFT && { label: 'Do without', cli: `postmortem waive ${n} REASON`, run: waive },
  ].filter((action) => !!action));
  offer(() => [decides && !missing && { label: 'Publish', cli: `postmortem publish ${n}`, run: publish }, ...more]);
</script>

<div class="title">
  <h1>Post-mortem: <bdi>{incident.title}</bdi></h1>
  <p class="dim">
    <a href={roomOf(n)}>{incidentId}</a>, SEV{incident.severity}, {utcDate(moment(incident.declaredAt))},
    {duration(moment(postmortem.resolvedAt) - moment(incident.declaredAt))} long. Owner: <Person user={postmortem.owner} />
  </p>
  <p class="more">{#each more as { label, run } (label)}<button class="link" onclick={run}>{label}</button>{/each}</p>
  <Problem text={exporting.error} />
</div>

<div class={['ask', { calm: !decides || missing || (published && !changed) }]}>
  <div role="status">
    {#if published}
      <b><Mark shape="tick" /> Published {postmortem.onStatusSite ? 'on the status site' : 'to the company'}</b>
      <small>{changed ? 'It was changed since' : utcDate(moment(postmortem.publishedAt))}</small>
    {:else}
      <b>{postmortem.state === PostmortemState.WAIVED ? 'None is needed' : missing ? `${['One part is', 'Two parts are', 'Three parts are'][missing - 1]} missing` : 'All three parts are written'}</b>
      <small><bdi>{postmortem.waivedBecause || 'Its owner is asked until it is published'}</bdi></small>
    {/if}
  </div>
  {#if decides && !missing}<button class={{ go: !published || changed }} onclick={publish}>{published ? 'Publish anew' : 'Publish'}</button>{/if}
</div>

<div class="pair">
  <div class="column">
    {#each parts as part (part[0])}
      {const [name, , title, hint] = $derived(part)}
      <section>
        <h2><label for={name}>{title}</label> <small>{saving[name].busy ? 'sending' : mine[name] ? 'not saved yet' : ''}</small></h2>
        <textarea id={name} class="field" dir="auto" placeholder={hint} readonly={!me.responds} onblur={() => overtaken(part) || save(part)}
          bind:value={() => textOf(part), (text) => (mine[name] = { text, over: mine[name]?.over ?? postmortem[name] })}></textarea>
        <Problem text={saving[name].error} />
        {#if overtaken(part)}
          <p class="problem" role="alert">Somebody else has written here meanwhile:</p>
          <p class="theirs"><bdi>{postmortem[name]}</bdi></p>
          <button onclick={() => save(part)}>Keep mine</button> <button onclick={() => delete mine[name]}>Keep theirs</button>
        {/if}
      </section>
    {/each}
    <Actions {postmortem} ask={(questions) => (ask = questions)} />
  </div>
  <Picks {postmortem} />
</div>
{#if ask}<Questions {ask} onclose={() => (ask = undefined)} />{/if}

<style>
  .title p { margin-top: var(--s1); }
  .title + .ask { margin-top: var(--s3); }
  .pair { grid-template-columns: repeat(auto-fit, minmax(min(26rem, 100%), 1fr)); }
  .column { display: grid; gap: var(--s5); align-content: start; }
  .column h2 { margin-bottom: 0; }
  textarea { min-height: 6.5rem; field-sizing: content; resize: vertical; }
  .problem { margin-top: var(--s2); }
  .theirs { margin: var(--s2) 0; white-space: pre-line; }
</style>
