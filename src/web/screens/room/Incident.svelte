<!-- The incident screen once its brief has arrived, and everything that can be done there. -->
<script lang="ts">
  import { tick, untrack } from 'svelte';
  import { IncidentRole, IncidentState, type GetBriefResponse, type Incident } from '$proto/incident_pb';
  import { overview } from '../../api/cluster';
  import { holds, isOpen, isPrivate, numberOf, roomOf, severities } from '../../api/incident';
  import { link } from '../../api/link';
  import { Timeline } from '../../api/timeline';
  import Health from '../../parts/Health.svelte';
  import Icon from '../../parts/Icon.svelte';
  import { lineOf, sentence } from '../../parts/line';
  import Problem from '../../parts/Problem.svelte';
  import type { Questionnaire } from '../../parts/Questions.svelte';
  import { offer, type Action } from '../../shell/actions.svelte';
  import { go, param } from '../../shell/router.svelte';
  import { me } from '../../shell/who.svelte';
  import { edges, others, type Question } from './command';
  import Composer from './Composer.svelte';
  import Details from './Details.svelte';
  import Due from './Due.svelte';
  import Head from './Head.svelte';
  import LatestSitrep from './LatestSitrep.svelte';
  import Log from './Log.svelte';
  import Menu from './Menu.svelte';
  import Responders from './Responders.svelte';
  import { rosterOf } from './roster';
  import { Unread } from './unread.svelte';
  import { customersOf } from './waiting.svelte';

  const { brief, incident, reload }: { brief: GetBriefResponse; incident: Incident; reload: () => void } = $props();
  const id = untrack(() => incident.id),
    n = numberOf(id),
    timeline = new Timeline(id),
    unread = new Unread(id),
    tabParam = param('tab', 'timeline');
  const NOT_LOADED = 'This could not be loaded. Check your connection and reload.';

  let width = $state(innerWidth),
    asked = $state.raw<[typeof import('./questions').Questions, Questionnaire]>(),
    loadFailed = $state(false),
    adding = $state(false),
    holding = $state(false),
    writing = $state<'sitrep' | 'post'>(),
    work = $state<HTMLElement>();
  const wide = $derived(width >= 1024); // the responders are beside the tabs, instead of in one
  const tab = $derived(
    [incident.drill || 'deploys', 'tasks', 'customers', wide || 'people'].includes(tabParam.value)
      ? tabParam.value
      : 'timeline',
  );
  const roster = $derived(rosterOf(brief));
  const summary = $derived(customersOf(brief));
  const unnotified = $derived(roster.filter(({ tone }) => tone === 'fire').length);
  const events = $derived($timeline.events);
  const news = $derived(unread.among(events));

  const works = $derived(me.responds && isOpen(incident));
  const leads = $derived(me.responds && (incident.commander === me.name || me.admin));
  const reports = $derived(works && (leads || holds(incident, me.name, IncidentRole.SCRIBE)));
  const posts = $derived(leads || (me.responds && holds(incident, me.name, IncidentRole.COMMUNICATIONS)));
  const isPublic = $derived(!!brief.statusEntry);
  const alone = $derived($link.state === 'no quorum');
  // The reasons of disabled actions. One server accepts only posts, and for a private incident only status updates.
  const needsQuorum = $derived(alone ? 'Needs a quorum' : undefined);
  const postNeedsQuorum = $derived(isPrivate(incident) ? needsQuorum : undefined);
  const unless = (raises: boolean) => (raises && isOpen(incident) ? postNeedsQuorum : needsQuorum);
  const own = $derived(incident.roles.find(({ holder }) => holder === me.name));
  const anyProvisional = $derived($overview.data?.open.some((open) => open.incident!.provisionalIds.length));
  // The events of an incident that only this server has come through no stream.
  $effect(() => void (incident.provisionalIds.includes(id) && timeline.refresh()));

  async function ask(question: Question) {
    const loaded = await import('./questions').catch(() => undefined);
    const questionnaire = loaded && (await Promise.resolve(question(loaded)).catch(() => undefined));
    loadFailed = !questionnaire;
    asked = questionnaire && [loaded.Questions, questionnaire];
  }
  const add = () => (adding = true);
  const write = (what: typeof writing) => (writing = what);

  function close() {
    writing = undefined;
    if (alone) reload();
    work?.focus({ preventScroll: true });
  }

  // Without a quorum, no event announces the result.
  function closeQuestions() {
    asked = undefined;
    if (alone) reload();
  }

  async function writeNote() {
    tabParam.value = 'timeline';
    await tick();
    document.getElementById('note')?.focus();
  }

  const asks = (label: string, cli: string, question: Question, key?: string): Action => ({
    label,
    cli,
    key,
    run: () => ask(question),
    disabled: needsQuorum,
  });
  const asksToPost: typeof asks = (...args) => ({ ...asks(...args), disabled: postNeedsQuorum });
  const some = (...actions: (Action | false | undefined)[]) => actions.filter((action) => !!action);
  const forState = $derived(
    ((isOpen(incident) ? leads : me.commands) ? edges[incident.state] : []).map(([to, label, verb]) => ({
      ...asks(label, `incident ${verb} ${n}`, (q) => q.changeState(incident, to, isPublic)),
      disabled: unless(to > incident.state && to !== IncidentState.RESOLVED),
    })),
  );
  const forSeverity = $derived(
    (leads ? severities : [])
      .filter(([severity]) => +severity !== incident.severity)
      .map(([severity, label]) => ({
        label,
        run: () => ask((q) => q.changeSeverity(incident, +severity)),
        disabled: unless(+severity < incident.severity),
      })),
  );
  const forRoles = $derived(
    some(
      works &&
        incident.commander === me.name &&
        asksToPost('Hand off command', `ic offer ${n} NAME`, (q) => q.offerRole(incident, incident.roles[0])),
      works &&
        (leads || own) &&
        asksToPost(
          'Offer a role',
          `role offer ${n} ROLE NAME`,
          (q) => q.offerRole(incident, leads ? undefined : own),
          'o',
        ),
      works &&
        alone &&
        me.commands &&
        incident.commander !== me.name &&
        asksToPost('Take command', `ic claim ${n} REASON --without-quorum`, (q) => q.takeCommand(incident)),
      works && asksToPost('Take a role', `role claim ${n} ROLE`, (q) => q.claimRole(incident)),
    ),
  );
  const forWriting = $derived(
    some(
      reports && {
        label: 'Write a sitrep',
        key: 's',
        cli: `sitrep post ${n}`,
        run: () => write('sitrep'),
        disabled: postNeedsQuorum,
      },
      posts && { label: 'Post a status update', key: 'p', cli: `status post ${n} KIND TEXT`, run: () => write('post') },
    ),
  );
  const forOutage = $derived(
    some(
      works &&
        !incident.drill &&
        incident.commander === me.name && {
          label: 'Hold a place',
          cli: `incident hold ${n} --match region=NAME`,
          run: () => (holding = true),
          disabled: needsQuorum,
        },
      works && !incident.drill && asks('Attach an alert', `alert attach ALERT ${n}`, (q) => q.attachAlert(incident)),
    ),
  );
  const forIncident = $derived(
    some(
      ...forOutage,
      me.responds && asks('Add a link', `link add ${n} URL`, (q) => q.addLink(incident)),
      me.responds && asks('Record impact', `impact set ${n}`, (q) => q.setImpact(incident)),
      leads && asks('Edit incident', `incident update ${n}`, (q) => q.edit(incident)),
      leads && asks('Correct start and end', `incident update ${n} --start TIME`, (q) => q.correctTimes(incident)),
      leads &&
        works &&
        others(incident).length > 0 &&
        asks('Merge', `incident merge ${n} INTO`, (q) => q.merge(incident)),
      incident.drill && { label: 'Drill report', cli: `drill report ${n}`, run: () => go(`/drills/${id}`) },
      { label: 'Read the brief', key: 'b', cli: `brief ${n}`, run: () => go(`${roomOf(n)}/brief`) },
    ),
  );
  offer(() => [
    me.responds && { label: 'Add a note', key: 'n', cli: `note add ${n} TEXT`, run: writeNote },
    ...forWriting,
    ...forState,
    ...forRoles,
    works && { label: 'Add responders', cli: `page WHO WHY --incident ${n}`, run: add },
    me.responds && asks('Add a task', `task add ${n} TITLE`, (q) => q.addTask(incident), 't'),
    me.responds && asks('Add a vendor ticket', `vendor set ${n} VENDOR TICKET STATE`, (q) => q.addTicket(incident)),
    ...forIncident,
  ]);

  const reach = () => $timeline.loaded && events.length && untrack(() => unread.reach(events.at(-1)!.seq));
  $effect(() => void reach());
</script>

<svelte:window bind:innerWidth={width} />
<svelte:document onvisibilitychange={reach} />

{#snippet tabLink(name: string, label: string, count = 0, tone = '', meaning = '')}
  <a class="tab" href="?tab={name}" aria-current={tab === name ? 'page' : undefined}>
    {label}
    {#if count}<span class={['count', tone || 'wide']}>{count}<span class="off">{meaning}</span></span>{/if}
  </a>
{/snippet}

{#snippet invite()}
  {#if works}<button class="invite" onclick={add}><Icon name="adduser" class="wide" />Add responders</button>{/if}
{/snippet}

{#snippet responders()}
  <section>
    <div class="row">
      <h2>Responders</h2>
      <span class="count">{roster.length}</span>
      {#if forRoles.length}<span class="end">
          <Menu class="compact plain" actions={forRoles}>Assign roles<Icon name="down" /></Menu>
        </span>{/if}
    </div>
    {#if wide}{@render invite()}{/if}
    <Responders {incident} {roster} onadd={works ? add : undefined} />
  </section>
{/snippet}

{#snippet health()}
  {#if brief.health.length}
    <section>
      <div class="row wide">
        <h2>Health</h2>
        <small class="end">Last hour</small>
      </div>
      <Health readings={brief.health} />
    </section>
  {/if}
{/snippet}

{#snippet details()}
  <section>
    <div class="row">
      <h2>Details</h2>
      <a class="see" href="{roomOf(n)}/brief">Brief<Icon name="right" /></a>
    </div>
    <Details {brief} {incident} />
  </section>
{/snippet}

<main>
  <Head {incident} status={brief.status} promised={summary.updateDueAt} severities={forSeverity} states={forState}>
    {#if !wide}{@render invite()}{/if}
    {#if incident.callUrl && isOpen(incident)}
      <a class="button" href={incident.callUrl} target="_blank" rel="noreferrer"><Icon name="video" />Join call</a>
    {/if}
    {#if !isOpen(incident) && incident.drill}<a class="button" href="/drills/{id}"><Icon name="doc" />Drill report</a>
    {:else if !isOpen(incident) && !isPrivate(incident)}<a class="button" href="{roomOf(n)}/review">
        <Icon name="doc" />Post-mortem
      </a>
    {:else if leads && works}
      <button
        class="wide"
        disabled={alone}
        onclick={() => ask((q) => q.changeState(incident, IncidentState.RESOLVED, isPublic))}
      >
        <Icon name="check" />Resolve{alone ? ' (needs a quorum)' : ''}
      </button>
    {/if}
    <Menu label="More actions" actions={[...forWriting, ...forRoles, ...(wide ? [] : forState), ...forIncident]}>
      <Icon name="more" />
    </Menu>
  </Head>
  <div class={{ beside: wide }}>
    <div class="page" tabindex="-1" bind:this={work}>
      {#if loadFailed}<Problem text={NOT_LOADED} />{/if}
      {#if incident.visibility}
        {#await import('./Restriction.svelte') then { default: Restriction }}
          <Restriction {incident} members={brief.members} {leads} {ask} />
        {:catch}
          <Problem text={NOT_LOADED} />
        {/await}
      {/if}
      {#if writing}
        {#await import('./Dock.svelte') then { default: Dock }}
          <Dock {brief} {incident} {writing} {close} hadPosts={events.some(({ what }) => what.case === 'status')} />
        {:catch}
          <Problem text="The form could not be loaded. Check your connection and reload." />
        {/await}
      {:else if alone && works}
        {#await import('./OutageSteps.svelte') then { default: OutageSteps }}
          <OutageSteps {brief} {incident} {reports} {posts} {write} {ask} />
        {:catch}
          <Problem text={NOT_LOADED} />
        {/await}
      {:else if me.responds}<Due
          {incident}
          status={brief.status}
          {isPublic}
          {summary}
          {posts}
          reported={!!brief.sitrep}
          {write}
          {ask}
        />{/if}
      {#if works && brief.possibleDuplicateOf}
        {#await import('./ReturnedOutage.svelte') then { default: ReturnedOutage }}
          <ReturnedOutage {brief} {incident} {leads} {ask} />
        {:catch}
          <Problem text={NOT_LOADED} />
        {/await}
      {:else if leads && works && anyProvisional && $link.state === 'live'}
        {#await import('./PossibleDuplicate.svelte') then { default: PossibleDuplicate }}
          <PossibleDuplicate {incident} {ask} />
        {:catch}
          <Problem text={NOT_LOADED} />
        {/await}
      {/if}
      {#if !incident.provisionalIds.includes(id)}
        {#await import('../outage/Causes.svelte') then { default: Causes }}
          <Causes {incident} shown={brief.alerts} actions={forOutage} bind:holding />
        {:catch}
          <Problem text={NOT_LOADED} />
        {/await}
      {/if}
      {#if brief.unreached.length}
        {#await import('./Unreached.svelte') then { default: Unreached }}
          <Unreached {brief} />
        {:catch}
          <Problem text="Some recipients have not been reached. Reload to see them." />
        {/await}
      {/if}
      {#if brief.sitrep}<LatestSitrep sitrep={brief.sitrep} short />{/if}
      {#if !wide}{@render health()}{/if}
      <nav class="tabs" aria-label="Incident">
        {@render tabLink('timeline', 'Timeline', news.length, 'you', ' new')}
        {#if !wide}{@render tabLink('people', 'People', unnotified, 'fire', ' not notified')}{/if}
        {#if !incident.drill}{@render tabLink('deploys', 'Deploys', brief.changes.length)}{/if}
        {@render tabLink('tasks', 'Tasks', brief.tasks.length + brief.vendorTickets.length)}
        <a class="tab" href="?tab=customers" aria-current={tab === 'customers' ? 'page' : undefined}>
          Customers
          {#if summary.waiting}<span class="badge warn wide">{summary.waiting} to contact</span>{/if}
        </a>
      </nav>
      {#if tab === 'timeline'}
        <div class="stack tight">
          <h2 class="off">Timeline</h2>
          {#if me.responds}
            <Composer {id}>
              {#if reports}<button type="button" class="compact plain wide" onclick={() => write('sitrep')}>
                  Sitrep <kbd>S</kbd>
                </button>{/if}
              {#if posts}<button type="button" class="compact plain wide" onclick={() => write('post')}>
                  Status update <kbd>P</kbd>
                </button>{/if}
            </Composer>
          {/if}
          <Log {id} {timeline} lines={brief.alertTimeline} pending={brief.pendingPosts} firstNew={news.at(0)?.seq} />
        </div>
      {:else if tab === 'people'}{@render responders()}
      {:else}
        {#await import('./tabs') then { Customers, Deploys, Posts, Support, Tasks }}
          {#if tab === 'deploys'}<Deploys {brief} />
          {:else if tab === 'tasks'}
            {#if alone && me.responds}<p class="dim">Changing tasks and vendor tickets needs a quorum.</p>{/if}
            <Tasks {brief} {incident} {events} ask={me.responds && !alone ? ask : undefined} />
          {:else}
            {#if !incident.visibility}<Customers {incident} {summary} {ask} />{/if}
            {#if !isPrivate(incident)}<Support {incident} {summary} {ask} />{/if}
            <Posts {brief} {incident} onpost={posts ? () => write('post') : undefined} />
          {/if}
        {:catch}
          <Problem text={NOT_LOADED} />
        {/await}
      {/if}
      {#if !wide}{@render details()}{/if}
    </div>
    {#if wide}<div class="rail">{@render responders()}{@render health()}{@render details()}</div>{/if}
  </div>
  <p class="off" aria-live="polite">{events.length ? sentence(lineOf(events.at(-1)!)) : ''}</p>
  {#if asked}
    {const [Questions, questionnaire] = $derived(asked)}
    {#key asked}<Questions ask={questionnaire} onclose={closeQuestions} />{/key}
  {/if}
  {#if adding}
    {#await import('./AddResponders.svelte') then { default: AddResponders }}
      <AddResponders {incident} {roster} onclose={() => (adding = false)} />
    {:catch}
      <Problem text={NOT_LOADED} />
    {/await}
  {/if}
</main>

<style>
  .beside {
    display: grid;
    flex: 1;
    grid-template-columns: minmax(0, 1fr) clamp(19rem, 25vw, 22.5rem);
  }
  .page {
    gap: var(--s3);
    padding-top: var(--s3);
    outline: 0;
  }
  .beside > .page {
    gap: var(--s4);
    padding: var(--pad) var(--s5) var(--s6) var(--gutter);
  }
  .rail {
    border-left: 1px solid var(--line);
    background: var(--paper);
  }
  section {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: var(--s3);
  }
  .rail > section {
    padding: var(--pad) var(--s5);
  }
  .rail > section + section {
    border-top: 1px solid var(--line);
  }
  .page > section {
    padding: var(--s3) var(--s4);
    border: 1px solid var(--line);
    border-radius: var(--round-2);
    background: var(--paper);
  }
  span.end {
    margin: calc(-1 * var(--s1)) -0.625rem calc(-1 * var(--s1)) auto;
  }
  .invite {
    border-color: var(--you);
    background: var(--you-wash);
    color: var(--you);
    font-weight: 600;
  }
  .count.you {
    background: var(--you-wash);
    color: var(--you);
  }
  @media (max-width: 47.99rem) {
    .tabs {
      justify-content: space-between;
      gap: var(--s2);
    }
  }
</style>
