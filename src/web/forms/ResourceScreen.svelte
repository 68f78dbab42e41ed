<!-- Shows a resource's list, detail page or editor, depending on the address. -->
<script lang="ts" generics="M extends Named">
  import { untrack } from 'svelte';
  import { explain } from '../api/client';
  import { readOnce } from '../api/live';
  import Icon from '../parts/Icon.svelte';
  import MyTeams from '../parts/MyTeams.svelte';
  import PageHead from '../parts/PageHead.svelte';
  import Problem from '../parts/Problem.svelte';
  import { address } from '../shell/router.svelte';
  import { teamsLoaded } from '../shell/teams.svelte';
  import { myName } from '../shell/who.svelte';
  import { mayCreate, parentOf, type Named, type Resource } from './resource';
  import ResourceList from './ResourceList.svelte';

  const props: { resource: Resource<M> } = $props();
  const resource = untrack(() => props.resource);
  const { api, path, title, noun, family, fields } = resource;
  const [, , name, action] = location.pathname.split('/').map(decodeURIComponent);
  const creating = $derived(name === 'new' && !action && !new URLSearchParams(address.search).has('view'));

  async function load(creating: boolean) {
    const [saved] = await Promise.all([creating ? undefined : api.get(name), myName(), teamsLoaded]);
    const service = new URLSearchParams(location.search).get('service');
    const team =
      creating && 'ownerTeam' in resource.schema.field
        ? await (await import('./owner')).proposeTeam(service)
        : undefined;
    return { saved, team, fields: Array.isArray(fields) ? fields : await fields(saved) };
  }
  const editorFor = (creating: boolean) => readOnce(() => Promise.all([load(creating), import('./Editor.svelte')]));
  const editor = $derived(editorFor(creating));
</script>

{#snippet create(primary: boolean)}
  {#if resource.creator}<resource.creator {primary} />
  {:else if mayCreate(resource)}<a class={['button', { go: primary }]} href="{path}/new">
      <Icon name="plus" />Create {noun}
    </a>{/if}
{/snippet}

{#if name && !creating && action !== 'edit' && resource.detail}
  <resource.detail {name} />
{:else}
  <main class="page">
    {#if name && !(creating && resource.creator)}
      {#if $editor.data}
        {const [loaded, { default: Editor }] = $derived($editor.data)}
        <Editor {resource} {...loaded} />
      {:else if $editor.error}
        <PageHead title={creating ? `Create ${noun}` : name} parent={parentOf(resource)} />
        <Problem text={$editor.error} />
      {/if}
    {:else if family}
      {#await import('./FamilyList.svelte') then { default: FamilyList }}<FamilyList {family} />
      {:catch error}<Problem text={explain(error)} />{/await}
    {:else}
      <PageHead {title}>
        {#if resource.byTeam}<MyTeams />{/if}<resource.actions />{@render create(true)}
      </PageHead>
      <ResourceList {resource}>{@render create(false)}</ResourceList>
    {/if}
  </main>
{/if}
