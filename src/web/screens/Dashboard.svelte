<!-- What needs the viewer now: alerts, requests and incidents. Setup warnings and who is on call follow. -->
<script lang="ts">
  import type { DoctorFinding } from '$proto/doctor_pb';
  import { overview } from '../api/cluster';
  import { link } from '../api/link';
  import { myShift } from '../api/shift';
  import { local, localDate, moment, now } from '../api/time';
  import Empty from '../parts/Empty.svelte';
  import Health from '../parts/Health.svelte';
  import Icon from '../parts/Icon.svelte';
  import MyTeams from '../parts/MyTeams.svelte';
  import PageHead from '../parts/PageHead.svelte';
  import Problem from '../parts/Problem.svelte';
  import { myTeams } from '../shell/teams.svelte';
  import { me } from '../shell/who.svelte';
  import Alerts from './dashboard/Alerts.svelte';
  import CoverRequests from './dashboard/CoverRequests.svelte';
  import DeclareButton from './dashboard/DeclareButton.svelte';
  import { findings, needsSetup, subjectsOf } from './dashboard/findings';
  import FollowUps from './dashboard/FollowUps.svelte';
  import OnCallNow from './dashboard/OnCallNow.svelte';
  import OpenIncidents from './dashboard/OpenIncidents.svelte';
  import { lackedAtFirst } from './dashboard/problems';
  import Warnings from './dashboard/Warnings.svelte';

  let paging = $state(false);
  // "My teams" hides other teams' schedules and escalation policies, unless the finding is about the viewer.
  const subjects = $derived(myTeams.on ? subjectsOf(myTeams.filter) : undefined);
  const ofOtherTeam = (subject: string) =>
    !!$subjects?.data && /^(schedule|policy) /.test(subject) && !$subjects.data.includes(subject);
  const hide = ({ subject, user, notLive, owner }: DoctorFinding) =>
    user !== me.name && (ofOtherTeam(subject) || (notLive && (owner ? owner !== me.name : !me.admin)));
  const unfinished = $derived(me.admin && !!$findings.data?.all.some(needsSetup));
  // What every new server lacks can wait until it has paged someone.
  const untouched = $derived(unfinished && $findings.data!.all.every((one) => needsSetup(one) || lackedAtFirst(one)));
  const duty = $derived.by(() => {
    if (!$myShift.data) return '';
    const start = moment($myShift.data.startsAt);
    return start <= $now ? ' · You are on call' : ` · Your next shift: ${local(start)}`;
  });
</script>

<main class="page">
  <PageHead title="Dashboard" text="{localDate($now)}, {local($now)}{duty}">
    <MyTeams />
    {#if me.responds}<button onclick={() => (paging = true)}><Icon name="send" />Page someone</button>{/if}
    <DeclareButton />
  </PageHead>
  <Problem text={$overview.error} />
  {#if paging}
    {#await import('./dashboard/PageSomeone.svelte') then { default: PageSomeone }}
      <PageSomeone onclose={() => (paging = false)} />
    {:catch}
      <Problem text="The form could not be loaded. Check your connection and reload." />
    {/await}
  {/if}
  <div class="columns">
    <div class="stack">
      <Alerts />
      {#if $overview.data}<OpenIncidents overview={$overview.data} />{/if}
      {#if me.responds}
        {#await import('./dashboard/MyTasks.svelte') then { default: MyTasks }}
          <MyTasks />
        {:catch}
          <Problem text="Your tasks could not be loaded. Check your connection and reload." />
        {/await}
      {/if}
      <CoverRequests />
      {#if unfinished}
        <section class="card">
          <Empty
            of={$findings}
            title="Watchfire cannot page anyone yet"
            text="A short checklist takes you to a test page on your phone."
          >
            <a class="button go" href="/setup">Set up Watchfire</a>
          </Empty>
        </section>
      {/if}
      {#if $findings.error || ($findings.data && !untouched)}<Warnings {hide} />{/if}
      {#if $overview.data?.health.length}
        <section class="card">
          <header><h2>Health metrics</h2></header>
          <div class="body"><Health readings={$overview.data.health} /></div>
        </section>
      {/if}
    </div>
    <div class="stack">
      <OnCallNow />
      {#if $overview.data}<FollowUps overview={$overview.data} />{/if}
      {#if $link.regions > 1 && $link.state !== 'offline'}
        <a class="card body row" href="/cluster">
          <h2 class="grow">Watchfire regions</h2>
          <span class={['status', $link.regionsUp < $link.regions ? 'fire' : 'ok']}>
            {$link.regionsUp} of {$link.regions} up
          </span><Icon name="right" class="dim" />
        </a>
      {/if}
    </div>
  </div>
</main>
