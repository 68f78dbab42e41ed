<!-- Changes of services, newest first. Those in the hour before the alert stand out. -->
<script lang="ts">
  import type { ServiceChange } from '$proto/change_pb';
  import { duration, HOUR, moment, span, wallClock } from '../../api/time';
  import Icon from '../../parts/Icon.svelte';

  // alert names what they are compared with: "the first alert". Without it, they are those of one service.
  const { changes, alert = '' }: { changes: ServiceChange[]; alert?: string } = $props();
</script>

<ul class="list top">
  {#each changes as { seq, at, summary, serviceName, authorName, source, url, dependency, before } (seq)}
    {const near = $derived(!!before && span(before) <= HOUR)}
    <li>
      <span class={['tile', near ? 'warn' : 'dim']}><Icon name="deploy" /></span>
      <div class="grow">
        <b>
          {#if alert}<bdi>{serviceName}</bdi>:{/if} <bdi>{summary}</bdi>
        </b>
        <small>
          <bdi>
            {[wallClock(moment(at)), authorName, source, dependency && 'Dependency'].filter(Boolean).join(' · ')}
          </bdi>
        </small>
        {#if near}<span class="badge warn">{duration(span(before))} before {alert}</span>{/if}
      </div>
      {#if /^https?:\/\//i.test(url)}
        <a class="link" href={url} target="_blank" rel="noreferrer">View<span class="off"> {summary}</span></a>
      {/if}
    </li>
  {/each}
</ul>

<style>
  .badge {
    margin-top: var(--s1);
  }
  a {
    position: relative;
    flex: none;
  }
</style>
