<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- An incident's status updates, to edit or withdraw. -->
<script lang="ts">
  import type { Incident } from '$proto/incident_pb';
  import { StatusService, type StatusPost } from '$proto/status_pb';
  import { client, revisionOf } from '../../api/client';
  import type { Brief } from '../../api/incident';
  import { query } from '../../api/live';
  import { moment, wallClock } from '../../api/time';
  import Dialog from '../../parts/Dialog.svelte';
  import Icon from '../../parts/Icon.svelte';
  import Markdown from '../../parts/Markdown.svelte';
  import Problem from '../../parts/Problem.svelte';
  import { nameOf } from '../../shell/who.svelte';
  import EditPost from './EditPost.svelte';
  import { postKinds } from './feed';
  import { statesCount, wasInterrupted } from './outage';
  import Outage from './Outage.svelte';
  import PostMark from './PostMark.svelte';
  import { asCommander } from './command';

  interface Props {
    brief: Brief;
    incident: Incident;
    onpost: () => void;
  }
  const { brief, incident, onpost }: Props = $props();
  const api = client(StatusService);
  const list = query(
    () => api.listStatusPosts({ incidentId: incident.id, pageSize: 1000 }),
    ({ incidentId, what }) => incidentId === incident.id && (what.case === 'status' || what.case === 'statusChanged'),
    15_000,
  );
  const newest = $derived($list.data?.posts.find(({ number, noQuorum }) => number && !noQuorum?.superseded));
  const edits = $derived(brief.actions.can('edit_post'));
  let editing = $state.raw<StatusPost>(),
    withdrawing = $state.raw<StatusPost>();
  const withdraw = () =>
    api.withdrawStatusPost({
      ...asCommander(incident),
      number: withdrawing!.number,
      readSeq: revisionOf(withdrawing!),
    });
</script>

<section class="card">
  <header>
    <h2>Status updates</h2>
    {#if brief.actions.can('post_status')}<button class="compact end" onclick={onpost}>
        <Icon name="plus" />New update
      </button>{/if}
  </header>
  <Problem text={$list.error} />
  <ul class="list">
    {#if brief.statusOutage}
      <Outage
        {brief}
        {incident}
        shown={brief.statusOutage}
        interrupted={wasInterrupted($list.data?.posts ?? [], moment(brief.statusOutage.endedAt))}
        unnamed={!!$list.data?.posts.every(({ componentGroups }) => !componentGroups.length)}
        post={edits ? newest : undefined}
      />
    {/if}
    {#each $list.data?.posts ?? [] as post (post.number || post.noQuorum?.id)}
      <li>
        <div class="grow">
          <div class="row wrap">
            <b>{post.number ? `${post.number}. ` : ''}{postKinds[post.kind]}{post.editedAt ? ' (edited)' : ''}</b>
            <PostMark mark={post.noQuorum} />
            <small class="grow">
              {wallClock(moment(post.postedAt))} by <bdi>{nameOf(post.postedBy?.name ?? '')}</bdi>
              {#if post.nextUpdateAt}· Next update by {wallClock(moment(post.nextUpdateAt))}{/if}
            </small>
            {#if edits && post.number}
              <span>
                <button class="compact plain" aria-label="Edit post {post.number}" onclick={() => (editing = post)}>
                  Edit
                </button>
                <button
                  class="compact plain"
                  aria-label="Withdraw post {post.number}"
                  onclick={() => (withdrawing = post)}
                >
                  Withdraw
                </button>
              </span>
            {/if}
          </div>
          <Markdown text={post.body} />
        </div>
      </li>
    {:else}
      {#if $list.data}<li class="dim">Customers have not been told anything.</li>{/if}
    {/each}
  </ul>
</section>
{#if editing}
  {const hasStates = $derived(statesCount(brief, $list.data?.posts ?? [], editing))}
  <EditPost
    {incident}
    post={editing}
    {hasStates}
    hasComponents={hasStates || !brief.statusOutage}
    onclose={() => (editing = undefined)}
  />
{/if}
{#if withdrawing}
  <Dialog
    title="Withdraw status post {withdrawing.number}?"
    verb="Withdraw"
    danger
    submit={withdraw}
    onclose={() => (withdrawing = undefined)}
  >
    <p>
      The post is removed from the status page, its feeds and the mirror. Components take their status from the
      remaining posts.
    </p>
    <p class="dim">
      Emails that were already sent cannot be recalled. The timeline keeps the text until an admin redacts it.
    </p>
  </Dialog>
{/if}

<style>
  small {
    flex-basis: 8rem;
  }
</style>
