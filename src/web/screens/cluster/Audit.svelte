<!-- Changes of access, and refusals. For admins. -->
<script lang="ts">
  import { AccessService } from '$proto/access_pb';
  import { client } from '../../api/client';
  import { query } from '../../api/live';
  import { moment, stamp } from '../../api/time';

  let refusalsOnly = $state(false), pageSize = $state(15);
  // A refusal is no event.
  const audit = query(() => client(AccessService).listAuditEntries({ refusalsOnly, pageSize }),
    ({ what }) => what.case === 'access' || what.case === 'config' || what.case === 'cluster', 15_000);

  function ask(only: boolean, size: number) {
    [refusalsOnly, pageSize] = [only, size];
    audit.reload();
  }
</script>

<section>
  <h2>Audit <small><button class="link" onclick={() => ask(!refusalsOnly, pageSize)}>{refusalsOnly ? 'Show all' : 'Only refusals'}</button></small></h2>
  <ul class="lines">
    {#each $audit.data?.entries ?? [] as e, i (i)}
      <li>
        <p>{#if e.code}<b>Refused {e.actor?.name || 'a stranger'}{e.count > 1 ? ` ${e.count} times` : ''}:</b>{/if} <bdi>{e.message}</bdi></p>
        <small class="verbs">{stamp(moment(e.at))}</small>
      </li>
    {:else}
      <li class="dim">{$audit.error ?? 'Nothing'}</li>
    {/each}
    {#if $audit.data?.nextPageToken && pageSize < 900}<li><button class="link" onclick={() => ask(refusalsOnly, pageSize + 100)}>Show older ones</button></li>{/if}
  </ul>
</section>
