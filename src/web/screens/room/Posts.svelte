<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- An incident's status posts, to edit or withdraw. -->
<script lang="ts">
  import { IncidentRole, type Incident } from '$proto/incident_pb';
  import { StatusService, type StatusPost } from '$proto/status_pb';
  import { client } from '../../api/client';
  import { holds } from '../../api/incident';
  import { query } from '../../api/live';
  import Dialog from '../../parts/Dialog.svelte';
  import Problem from '../../parts/Problem.svelte';
  import { me } from '../../shell/who.svelte';
  import EditPost from './EditPost.svelte';
  import { asCommander } from './questions';

  let { incident }: { incident: Incident } = $props();
  const api = client(StatusService),
    kinds = ['', 'Investigating', 'Issue', 'Update', 'Resolved'];
  const list = query(
    () => api.listStatusPosts({ incidentId: incident.id, pageSize: 1000 }),
    ({ incidentId, what }) => incidentId === incident.id && (what.case === 'status' || what.case === 'statusChanged'),
    15_000,
  );
  const mayPost = $derived(
    me.admin ||
      (me.responds && (incident.commander === me.name || holds(incident, me.name, IncidentRole.COMMUNICATIONS))),
  );
  let editing = $state.raw<StatusPost>(),
    withdrawing = $state.raw<StatusPost>();
  const withdraw = () => api.withdrawStatusPost({ ...asCommander(incident), number: withdrawing?.number });
</script>

<Problem text={$list.error} />
<ul aria-label="Status posts">
  {#each $list.data?.posts ?? [] as post (post.number)}
    <li>
      <div>
        <small class="dim">{post.number}. {kinds[post.kind]}{post.editedAt ? ' (edited)' : ''}</small>
        {#if mayPost}
          <button class="link" aria-label="Edit post {post.number}" onclick={() => (editing = post)}>Edit</button>
          <button class="link" aria-label="Withdraw post {post.number}" onclick={() => (withdrawing = post)}>
            Withdraw
          </button>
        {/if}
      </div>
      <p><bdi>{post.body}</bdi></p>
    </li>
  {/each}
</ul>
{#if editing}<EditPost {incident} post={editing} onclose={() => (editing = undefined)} />{/if}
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
  ul {
    margin: 0;
    padding: 0;
    list-style: none;
  }
  li {
    padding-block: var(--s2);
    overflow-wrap: anywhere;
  }
  div {
    display: flex;
    align-items: baseline;
    gap: var(--s4);
    font-size: var(--small);
  }
  small {
    margin-inline-end: auto;
  }
</style>
