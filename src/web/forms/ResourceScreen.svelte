<!-- Shows a resource's list, detail page or editor, depending on the address. -->
<script lang="ts" generics="M extends Named">
  import { untrack } from 'svelte';
  import { explain } from '../api/client';
  import { changes } from '../api/words';
  import Icon from '../parts/Icon.svelte';
  import MyTeams from '../parts/MyTeams.svelte';
  import PageHead from '../parts/PageHead.svelte';
  import Problem from '../parts/Problem.svelte';
  import { address } from '../shell/router.svelte';
  import { myTeams, teamsLoaded } from '../shell/teams.svelte';
  import { myName } from '../shell/who.svelte';
  import List from './List.svelte';
  import { mayCreate, pathOf, titleOf, type Named, type Resource } from './resource';

  const props: { resource: Resource<M> } = $props();
  const resource = untrack(() => props.resource);
  const { api, path, title, noun, about, refresh, fields } = resource;
  const [, name, action] = location.pathname.slice(path.length).split('/').map(decodeURIComponent);
  const creating = $derived(name === 'new' && !action && !new URLSearchParams(address.search).has('view'));
  const teams = $derived(resource.byTeam ? myTeams.filter : []);
  const nameCell = (item: M) => ({
    text: titleOf(item),
    keywords: item.name,
    href: pathOf(resource, item),
  });

  async function load(creating: boolean) {
    const [saved] = await Promise.all([creating ? undefined : api.get(name), myName(), teamsLoaded]);
    const service = new URLSearchParams(location.search).get('service');
    const team =
      creating && 'ownerTeam' in resource.schema.field
        ? await (await import('./owner')).proposeTeam(service)
        : undefined;
    return { saved, team, fields: Array.isArray(fields) ? fields : await fields(saved) };
  }
</script>

{#snippet create(primary: boolean)}
  {#if mayCreate(resource)}<a class={['button', { go: primary }]} href="{path}/new">
      <Icon name="plus" />Create {noun}
    </a>{/if}
{/snippet}

{#if name && !creating && action !== 'edit' && resource.detail}
  <resource.detail {name} />
{:else}
  <main class="page">
    {#if name}
      {#await Promise.all([load(creating), import('./Editor.svelte')]) then [loaded, { default: Editor }]}
        <Editor {resource} {...loaded} />
      {:catch error}
        <PageHead title={creating ? `Create ${noun}` : name} parent={[title, path]} />
        <Problem text={explain(error)} />
      {/await}
    {:else}
      <PageHead {title}>
        {#if resource.byTeam}<MyTeams />{/if}<resource.actions />{@render create(true)}
      </PageHead>
      {#key teams}<List
          plural={title.toLowerCase()}
          page={(token, search) => api.list(token, search, { teams })}
          filtered={teams.length > 0}
          columns={[{ label: 'Name', cell: nameCell }, ...resource.columns]}
          order={resource.order}
          concerns={(event) => changes(api.kind)(event) || !!refresh?.on?.(event)}
          everyMs={refresh?.everyMs}
        >
          {#snippet empty()}<p>{about}</p>
            {@render create(false)}{/snippet}
        </List>{/key}
    {/if}
  </main>
{/if}
