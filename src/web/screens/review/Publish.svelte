<!-- Publishes one version. It names who gets it, and shows the public text that will go out. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { Code, ConnectError } from '@connectrpc/connect';
  import { PostmortemService, PostmortemState, PostmortemVersion, StakeholderNotice } from '$proto/postmortem_pb';
  import type { Postmortem } from '$proto/postmortem_pb';
  import { SiteService } from '$proto/site_pb';
  import { client } from '../../api/client';
  import { query } from '../../api/live';
  import { changes, count } from '../../api/words';
  import Dialog from '../../parts/Dialog.svelte';
  import Recipients from '../room/Recipients.svelte';
  import { apology, partsOf, publicRemedy, publicTitle, publicWhatHappened, storedText } from './parts';
  import Section from './Section.svelte';

  interface Props {
    postmortem: Postmortem; // with the text that the user has seen
    isPublic: boolean;
    defaultTitle: string;
    onclose: () => void;
  }
  const { postmortem, isPublic, defaultTitle, onclose }: Props = $props();
  const service = client(PostmortemService);
  let shown = $state.raw(untrack(() => postmortem));
  let changed = $state(false);
  let notify = $state(
    untrack(() =>
      isPublic ? !shown.publicPublishedAt && !shown.onStatusSite : shown.state !== PostmortemState.PUBLISHED,
    ),
  );
  const sites = query(() => client(SiteService).listSites({}), changes('site'));
  const copied = $derived(
    shown.separateVersions && (shown.publicWhatHappened === shown.whatHappened || shown.publicRemedy === shown.remedy),
  );

  // Changes to the timeline or to the other version do not matter here.
  async function submit() {
    const { incidentId } = shown;
    const now = (await service.getPostmortem({ incidentId })).postmortem!;
    if (partsOf(isPublic).some((part) => storedText(now, part) !== storedText(shown, part))) {
      shown = now;
      changed = true;
      throw new ConnectError('Someone else has just changed the text. Read it again before you publish.', Code.Aborted);
    }
    await service.publishPostmortem({
      incidentId,
      revision: now.revision,
      version: isPublic ? PostmortemVersion.PUBLIC : PostmortemVersion.INTERNAL,
      notify: notify ? StakeholderNotice.ALWAYS : StakeholderNotice.NEVER,
    });
  }
</script>

<Dialog title="Publish the {isPublic ? 'public' : 'internal'} version" verb="Publish" {submit} {onclose}>
  {#if isPublic}
    {const site = $derived($sites.data?.sites[0])}
    {#if $sites.data && !site}
      <div class="notice warn"><p>There is no status page. Customers can read this when you create one.</p></div>
    {:else}
      <p>
        <b>Anyone can read this on your status page.</b>
        {#if shown.onStatusSite}Its subscribers are not sent the changes.
        {:else if site?.condition?.subscribers}
          It is also sent to those of its {count(site.condition.subscribers, 'subscriber')} who follow the affected components.
        {/if}
      </p>
    {/if}
  {:else}
    <p>Publishing tells your colleagues that the post-mortem is finished. Nothing goes to the status page.</p>
  {/if}
  {#if shown.drill}
    <p class="notice">This was a drill, so stakeholders are not notified.</p>
  {:else}
    <label class="check">
      <input type="checkbox" bind:checked={notify} />
      Send the {isPublic ? 'public' : 'internal'} text to stakeholders
    </label>
    {#if notify}<Recipients incidentId={shown.incidentId} sitrep internalPostmortem={!isPublic} />{/if}
  {/if}
  {#if isPublic}
    {#if copied}
      <div class="notice warn"><p>Some of this text is the same as in the internal version.</p></div>
    {/if}
    <div class="boxed body stack">
      <h2 class="headline"><bdi>{storedText(shown, publicTitle) || defaultTitle}</bdi></h2>
      {#each [apology, publicWhatHappened, publicRemedy] as part (part.field)}
        <Section {part} text={storedText(shown, part)} />
      {/each}
    </div>
  {:else if changed}
    <div class="boxed body stack">
      {#each partsOf(false) as part (part.field)}<Section {part} text={storedText(shown, part)} />{/each}
    </div>
  {/if}
</Dialog>

<style>
  .headline {
    font-size: var(--head);
    line-height: 1.25;
  }
</style>
