<!-- One service: what it lacks to advance, and how it is watched. -->
<script lang="ts">
  import { PolicyService } from '$proto/policy_pb';
  import { Stage } from '$proto/service_pb';
  import { client } from '../api/client';
  import { query } from '../api/live';
  import { clock, HOUR, localDate, moment, now, wire } from '../api/time';
  import { changes, count, fromField, toField } from '../api/words';
  import Address from '../parts/Address.svelte';
  import Dialog from '../parts/Dialog.svelte';
  import Fault from '../parts/Fault.svelte';
  import Loading from '../parts/Loading.svelte';
  import Person from '../parts/Person.svelte';
  import Problem from '../parts/Problem.svelte';
  import { Sending } from '../parts/sending.svelte';
  import Title from '../parts/Title.svelte';
  import When from '../parts/When.svelte';
  import { offer } from '../shell/actions.svelte';
  import { me } from '../shell/who.svelte';
  import '../style/sheets.css';
  import { alerts, concernsAlerts } from './alerts/alerts';
  import Rows from './alerts/Rows.svelte';
  import Steps from './alerts/Steps.svelte';
  import Checklist from './services/Checklist.svelte';
  import Keys from './services/Keys.svelte';
  import Probes from './services/Probes.svelte';
  import { services, stageName, stages } from './services/stages';

  let { name }: { name: string } = $props();

  const answer = query(async () => {
    const [{ service }, ahead] = await Promise.all([services.getService({ name }), services.getReadiness({ name })]);
    const { stage, policy: policyName } = service!;
    const own = stage && ahead.stage !== stage && ahead.entry!.owed ? await services.getReadiness({ name, stage }) : undefined;
    const policy = policyName ? (await client(PolicyService).getPolicy({ name: policyName })).policy : undefined;
    return { service: service!, entry: ahead.entry!, ahead, own, policy };
  }, changes('service', 'checklist', 'policy'));
  const open = query(() => alerts.listAlerts({ service: name, open: true }), concernsAlerts);

  const data = $derived($answer.data);
  const stage = $derived(data?.service.stage ?? Stage.UNSPECIFIED);
  const manages = $derived(me.admin || (me.responds && data?.service.manager === me.name));
  // What comes next is the stage that the service is in, while it owes points there.
  const due = $derived(data?.entry.owed ? data.own ?? data.ahead : data?.ahead.stage === stage + 1 && stage ? data.ahead : undefined);
  const missing = $derived(due?.points.filter((p) => !p.evidence) ?? []);

  let checklists = $state<Record<number, Checklist>>({});
  let moving = $state(false), to = $state(Stage.PROTOTYPE);
  let resting = $state(false), until = $state('');
  const sending = new Sending(), resuming = new Sending();

  function move() {
    [moving, to] = [true, stage ? Math.min(stage + 1, Stage.SUNSET) : Stage.PRODUCTION];
  }
  // Only the way up is taken without a question.
  const next = $derived(
    !manages || stage === Stage.SUNSET ? undefined
    : !stage ? { label: 'Put it on the board', run: move, cli: `service advance ${name} STAGE` }
    : missing.length ? { label: 'Give evidence', run: () => checklists[due!.stage].edit(missing[0]), cli: `service check ${name} ${missing[0].point} --evidence LINK` }
    : stage < Stage.PRODUCTION ? { label: `Advance to ${stageName(stage + 1)}`, cli: `service advance ${name}`,
        run: () => sending.run(() => services.advanceService({ name, stage: stage + 1 })) }
    : stage > Stage.PRODUCTION ? { label: `Advance to ${stageName(stage + 1)}`, run: move, cli: `service advance ${name}` } : undefined);

  const maintain = (ends: number) => services.updateService({
    service: { name, maintenanceEndsAt: ends ? wire(ends) : undefined }, updateMask: { paths: ['maintenance_starts_at', 'maintenance_ends_at'] },
  });
  function rest() {
    [resting, until] = [true, toField(clock() + HOUR)];
  }

  offer(() => [
    next && { ...next, key: 'v' },
    manages && { label: 'Move to another stage', cli: `service advance ${name} STAGE`, run: move },
    manages && { label: 'Begin maintenance', cli: `service maintenance ${name} --until 1h`, run: rest },
  ]);
</script>

<Title text={data?.service.displayName || name} />

<main class="page">
  {#if !data}
    <Loading title={name} error={$answer.error} />
  {:else}
    {const { service, entry, policy } = $derived(data)}
    <header>
      <div>
        <h1><bdi>{service.displayName || name}</bdi></h1>
        <p class="dim">{stageName(stage)}{#if stage}{' '}since {localDate(moment(entry.since))}{/if}{#if service.boardGroup}{' · '}<bdi>{service.boardGroup}</bdi>{/if}</p>
      </div>
      {#if manages && stage}<button onclick={move}>Move to another stage</button>{/if}
    </header>

    <ol class="track" aria-label="Stages">
      {#each stages as s (s)}<li class={{ behind: s < stage }} aria-current={s === stage ? 'step' : undefined}><span>{stageName(s)}</span></li>{/each}
    </ol>

    {#if next}
      <section class="ask" aria-label="What comes next">
        <p>
          {#if !stage}<b>Where does it stand?</b><br /><small>The first stage is free to choose</small>
          {:else if missing.length}
            <b>{entry.owed ? `It owes ${stageName(stage)} ${count(missing.length, 'point')}` : `${count(missing.length, 'point is', 'points are')} missing for ${stageName(stage + 1)}`}</b><br />
            <small>Next: <bdi>{missing[0].text}</bdi></small>
          {:else}<b>Nothing is missing for {stageName(stage + 1)}</b>{/if}
        </p>
        <Problem text={sending.error} />
        <button class="go" aria-disabled={sending.busy} onclick={next.run}>{sending.busy ? 'Sending' : next.label} <kbd>v</kbd></button>
      </section>
    {/if}

    <div class="pair fixed">
      <div class="stack">
        {#if $open.data?.alerts.length}<section><h2>Open alerts</h2><Rows list={$open.data.alerts} /></section>{/if}
        {#each [data.own, data.ahead].filter((list) => !!list?.points.length) as list (list!.stage)}
          <Checklist list={list!} {manages} bind:this={checklists[list!.stage]} />
        {/each}
        <Probes service={name} />
      </div>
      <div class="stack">
        <section>
          <h2>About it</h2>
          <dl class="facts">
            <div><dt>Owner</dt><dd>{#if service.manager}<Person user={service.manager} />{:else}Nobody{/if}{service.team && `, team ${service.team}`}</dd></div>
            <div><dt>Runbook</dt><dd>{#if service.runbookUrl}<Address text={service.runbookUrl} />{:else}<span class="dim">None</span>{/if}</dd></div>
            {#if service.dependsOn.length}
              <div><dt>Needs</dt><dd>{#each service.dependsOn as other, i (other)}{i ? ', ' : ''}<a href="/services/{other}">{other}</a>{/each}</dd></div>
            {/if}
            {#if service.shadow}<div><dt>Shadow mode</dt><dd>Its alerts page nobody</dd></div>{/if}
            <div>
              <dt>Maintenance</dt>
              <dd>
                {#if moment(service.maintenanceEndsAt) > $now}
                  <b>{#if moment(service.maintenanceStartsAt) > $now}From <When at={service.maintenanceStartsAt} /> until{:else}Until{/if} <When at={service.maintenanceEndsAt} />.</b>
                  {#if manages}<button class="link" onclick={() => resuming.run(() => maintain(0))}>End it</button>{/if}
                {:else}
                  <span class="dim">None{manages ? '.' : ''}</span> {#if manages}<button class="link" onclick={rest}>Begin one</button>{/if}
                {/if}
                <Problem text={resuming.error} />
              </dd>
            </div>
          </dl>
        </section>
        <section>
          <h2>Who is paged {#if policy}<small>Policy <bdi>{policy.displayName || policy.name}</bdi></small>{/if}</h2>
          {#if policy}<Steps {policy} />
          {:else}<p class="none">{#if stage === Stage.PRODUCTION}<Fault>Nobody: it has no policy</Fault>{:else}Nobody: it has no policy{/if}</p>{/if}
        </section>
        <Keys service={name} {manages} />
      </div>
    </div>
  {/if}
</main>

{#if moving}
  <Dialog title="Move {name}" verb="Move to {stageName(to)}" submit={() => services.advanceService({ name, stage: to })} onclose={() => (moving = false)}>
    <fieldset aria-label="Stage">
      {#each stages as s (s)}<label class="tick"><input type="radio" name="stage" value={s} bind:group={to} /> {stageName(s)}{s === stage ? ', now' : ''}</label>{/each}
    </fieldset>
    <p class="dim">No stage changes who is paged.{to === Stage.SUNSET ? ' Sunset is celebrated in chat.' : ''}</p>
  </Dialog>
{:else if resting}
  <Dialog title="Maintenance of {name}" verb="Begin maintenance" submit={() => maintain(fromField(until))} onclose={() => (resting = false)}>
    <label>New alerts page nobody until <input type="datetime-local" required min={toField(clock())} bind:value={until} /></label>
    <p class="dim">Those that are still open then begin at the first step.</p>
  </Dialog>
{/if}

<style>
  .page > .track { display: grid; grid-template-columns: repeat(6, minmax(0, 1fr)); gap: 2px; margin-top: var(--s5); color: var(--ink-2); font-size: var(--small); }
  .track li { padding-top: var(--s1); border-top: 4px solid var(--line); }
  .track .behind { border-color: var(--edge); }
  .track [aria-current] { border-color: var(--ink); color: var(--ink); font-weight: 600; }
  .track span { white-space: nowrap; }
  .page > .track + .ask { margin-top: var(--s5); }
  @media (max-width: 47.99rem) { .track li:not([aria-current]) span { position: absolute; width: 1px; height: 1px; overflow: hidden; clip-path: inset(50%); } }
</style>
