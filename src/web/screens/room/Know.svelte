<!-- The room's left side: the last sitrep, roles, tasks, tickets, and the incident's facts. -->
<script lang="ts">
  import { IncidentRole, type GetBriefResponse, type Incident, type RoleAssignment } from '$proto/incident_pb';
  import { whyNotNotified } from '../../api/alert';
  import { incidents } from '../../api/cluster';
  import { isOpen, numberOf, roleName, roomOf } from '../../api/incident';
  import { countdown, duration, moment, now, timeOfDay } from '../../api/time';
  import Health from '../../parts/Health.svelte';
  import Mark from '../../parts/Mark.svelte';
  import Person from '../../parts/Person.svelte';
  import Problem from '../../parts/Problem.svelte';
  import type { Questionnaire } from '../../parts/Questions.svelte';
  import { Sending } from '../../parts/sending.svelte';
  import SitrepParts from '../../parts/SitrepParts.svelte';
  import { offer, type Action } from '../../shell/actions.svelte';
  import { go } from '../../shell/router.svelte';
  import { me, nameOf } from '../../shell/who.svelte';
  import * as q from './questions';

  let { brief, incident, ask }: { brief: GetBriefResponse; incident: Incident; ask: (questions: Questionnaire) => void } = $props();
  const wide = matchMedia('(min-width: 64rem)').matches;
  let showsPosts = $state(false);
  const answers = ['paged', 'joining', 'responded', 'declined', 'joining later'];
  const n = $derived(numberOf(incident.id));
  const works = $derived(me.responds && isOpen(incident));
  const leads = $derived(incident.commander === me.name || me.admin);
  const own = $derived(incident.roles.find(({ holder }) => holder === me.name));
  const onRoles = new Sending(), onTasks = new Sending();
  const which = ({ role, group }: RoleAssignment) => ({ incidentId: incident.id, role, group });

  type Actions = (Action | false | undefined)[];
  const asks = (label: string, cli: string, questions: (incident: Incident) => Questionnaire, key?: string): Action =>
    ({ label, cli, key, run: () => ask(questions(incident)) });
  const forRoles: Actions = $derived(!works ? [] : [
    (leads || own) && asks('Offer a role', `role offer ${n} ROLE NAME`, () => q.offerRole(incident, leads ? undefined : own), 'o'),
    asks('Take over', `role claim ${n} ROLE`, q.claimRole),
    asks('Add responders', `page WHO WHY --incident ${n}`, q.callPeople),
  ]);
  const forTasks: Actions = $derived([me.responds && asks('Add a task', `task add ${n} TITLE`, q.addTask, 't')]);
  const forTickets: Actions = $derived([me.responds && asks('Record a ticket', `vendor set ${n} VENDOR TICKET STATE`, q.addTicket)]);
  const forState: Actions = $derived(((isOpen(incident) ? leads : me.commands) ? q.edges[incident.state] : [])
    .map(([to, label, verb]) => asks(label, `incident ${verb} ${n}`, () => q.changeState(incident, to))));
  const forFacts: Actions = $derived([
    me.responds && asks('Add a link', `link add ${n} URL`, q.addLink),
    me.responds && asks('Record impact', `impact set ${n}`, q.setImpact),
    leads && asks('Edit incident', `incident update ${n}`, q.edit),
    leads && works && q.others(incident).length > 0 && asks('Merge', `incident merge ${n} INTO`, q.merge),
  ]);
  offer(() => [...forState, ...forRoles, ...forTasks, ...forTickets, ...forFacts,
    { label: 'Read the brief', key: 'b', cli: `brief ${n}`, run: () => go(`${roomOf(n)}/brief`) }]);

  const closeTask = (number: number) =>
    onTasks.run(() => incidents.updateTask({ incidentId: incident.id, task: { number, closed: true }, updateMask: { paths: ['closed'] } }));
</script>

{#snippet buttons(some: Actions, plain = true)}
  {#if some.some(Boolean)}
    <p class={plain ? 'more' : 'decide'}>
      {#each some.filter((action) => !!action) as { label, run } (label)}<button class={{ link: plain }} onclick={run}>{label}</button>{/each}
    </p>
  {/if}
{/snippet}

{#snippet change(label: string, call: () => Promise<unknown>)}
  <small><button class="link" onclick={() => onRoles.run(call)}>{label}</button></small>
{/snippet}

<section class="know" aria-label="What we know">
  {#if incident.duplicateOf}<p><b>Merged into <a href={roomOf(incident.duplicateOf)}>{incident.duplicateOf}</a>.</b></p>{/if}
  {@render buttons(forState, false)}
  <Health readings={brief.health} />
  <section><SitrepParts sitrep={brief.sitrep} /></section>

  <section>
    <h2>Roles</h2>
    <ul class="rows">
      {#each incident.roles.filter(({ holder, offer, claim }) => holder || offer || claim) as post (roleName(post))}
        <li>
          <span class="dim" title={roleName(post)}>{roleName({ role: post.role, group: '' })}</span>
          <span>{#if post.holder}<b><Person user={post.holder} /></b>{:else}<span class="dim">Vacant</span>{/if}{#if post.group}<span class="dim">{' · '}<bdi>{post.group}</bdi></span>{/if}</span>
          {#if works && post.holder === me.name && post.role !== IncidentRole.COMMANDER}
            {@render change('Release', () => incidents.releaseRole(which(post)))}
          {:else}<small>{post.holder && `since ${timeOfDay(moment(post.takenAt))}`}</small>{/if}
          {#if post.offer}
            <b class="under"><Mark shape="open" /> Offered to <Person user={post.offer.to} /></b>
            <small>{countdown(moment(post.offer.expiresAt) - $now)} left</small>
            {#if leads || post.offer.by === me.name}
              <small class="under you">{(post.holder || incident.commander) === me.name ? 'Yours until accepted' : ''}</small>
              {@render change('Withdraw', () => incidents.withdrawOffer(which(post)))}
            {/if}
          {/if}
          {#if post.claim}
            <b class="under"><Mark shape="open" /> Claimed by <Person user={post.claim.by} /></b>
            <small>in {countdown(moment(post.claim.validAt) - $now)}</small>
            <small class="under"><bdi>{post.claim.reason}</bdi></small>
            {#if leads || post.claim.by === me.name}
              {@render change(post.claim.by === me.name ? 'Cancel' : 'Decline', () => incidents.refuseClaim(which(post)))}
            {/if}
          {/if}
        </li>
      {/each}
      {#each brief.called.filter(({ user }) => works && !incident.roles.some(({ holder, offer }) => holder === user || offer?.to === user)) as { user, answer, unreachable, notNotified } (user)}
        <li><span class="dim">{notNotified ? 'Asked' : 'Paged'}</span><span><Person {user} /></span><small>{answer ? answers[answer] : unreachable ? 'unreachable' : notNotified ? `not notified yet: ${whyNotNotified(notNotified)}` : 'no response yet'}</small></li>
      {/each}
    </ul>
    <Problem text={onRoles.error} />
    {@render buttons(forRoles)}
  </section>

  <details open={wide}>
    <summary>Tasks <small>{incident.openTasks || 'none'} open</small></summary>
    <ul class="rows">
      {#each brief.tasks as task (task.number)}
        {const owner = $derived(nameOf(task.owner) || 'Nobody')}
        <li>
          <span class="dim" title={owner}>
            {#if me.responds}<button class="link owner" onclick={() => ask(q.assignTask(incident, task))}><bdi>{owner}</bdi></button>{:else}<bdi>{owner}</bdi>{/if}
          </span>
          <span><bdi>{task.title}</bdi></span>
          {#if me.responds}<small><button class="link" aria-label="Done: {task.title}" onclick={() => closeTask(task.number)}>Done</button></small>{/if}
        </li>
      {/each}
    </ul>
    <Problem text={onTasks.error} />
    {@render buttons(forTasks)}
  </details>

  <details open={wide}>
    <summary>Vendor tickets <small>{brief.vendorTickets.length || 'none'}</small></summary>
    <ul class="rows">
      {#each brief.vendorTickets as ticket, i (i)}
        <li>
          <span class="dim" title={ticket.vendor}><bdi>{ticket.vendor}</bdi></span>
          <span>
            {#if ticket.url}<a href={ticket.url} target="_blank" rel="noreferrer"><bdi>{ticket.ticket}</bdi></a>{:else}<bdi>{ticket.ticket}</bdi>{/if}
            <span class="dim">is <bdi>{ticket.state}</bdi> for {duration($now - moment(ticket.updatedAt))}</span>
          </span>
          {#if me.responds}<small><button class="link" aria-label="Update: {ticket.ticket}" onclick={() => ask(q.updateTicket(incident, ticket))}>Update</button></small>{/if}
        </li>
      {/each}
    </ul>
    {@render buttons(forTickets)}
  </details>

  {#if brief.status}
    <details bind:open={showsPosts}>
      <summary>Status posts <small>{showsPosts ? 'hide' : 'show'}</small></summary>
      {#if showsPosts}
        {#await import('./Posts.svelte') then { default: Posts }}
          <Posts {incident} />
        {:catch}
          <Problem text="The status posts could not be loaded. Reload the page." />
        {/await}
      {/if}
    </details>
  {/if}

  <section class="about">
    <h2>Incident <small>{#if !isOpen(incident)}<a href="{roomOf(n)}/review">Post-mortem</a> · {/if}<a href="{roomOf(n)}/brief">Brief</a></small></h2>
    <ul class="rows">
      {#if incident.componentGroups.length + incident.services.length}
        <li><span class="dim">Affects</span><span><bdi>{[...incident.componentGroups, ...incident.services].join(', ')}</bdi></span></li>
      {/if}
      {#if incident.impact}
        <li><span class="dim">Impact</span><span>{incident.impact.customersAffected} customers, {incident.impact.supportTickets} tickets</span></li>
      {/if}
      {#if incident.callUrl}<li><span class="dim">Call</span><a href={incident.callUrl} target="_blank" rel="noreferrer">{incident.callUrl}</a></li>{/if}
      {#each brief.links as { url, title }, i (i)}
        <li><span class="dim">Link</span><a href={url} target="_blank" rel="noreferrer"><bdi>{title || url}</bdi></a></li>
      {/each}
      {#each brief.alerts.filter(({ service }) => service) as { id, signal } (id)}
        <li><span class="dim">{id}</span><a href="/alerts/{numberOf(id)}"><bdi>{signal?.summary}</bdi></a></li>
      {/each}
    </ul>
    {@render buttons(forFacts)}
  </section>
</section>

<style>
  .decide { display: flex; flex-wrap: wrap; gap: var(--s2); }
  .decide button { padding: 0 var(--s3); font-size: var(--small); }
  .owner { display: inline-block; max-width: 100%; overflow: hidden; text-overflow: ellipsis; vertical-align: bottom; text-decoration: none; }
  .owner:hover { text-decoration: underline; }
  .owner::after { content: none; }
  @media (max-width: 63.99rem) {
    .know > .about { margin: 0; padding-top: var(--s3); border-top: 1px solid var(--line); }
  }
</style>
