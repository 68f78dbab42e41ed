<!-- Creates a resource, or edits and deletes a saved one. -->
<script lang="ts" generics="M extends Named">
  import { Code, ConnectError } from '@connectrpc/connect';
  import { untrack } from 'svelte';
  import { defaults } from '$proto/defaults';
  import { reasonOf } from '../api/client';
  import PageHead from '../parts/PageHead.svelte';
  import { go } from '../shell/router.svelte';
  import Consequences from './Consequences.svelte';
  import DeleteButton from './DeleteButton.svelte';
  import { previewTogether } from './dryRun';
  import type { Field } from './fields';
  import { Form, type Change, type FormOptions } from './form.svelte';
  import FormCard from './FormCard.svelte';
  import { mayCreate, mayEdit, parentOf, pathOf, returnPath, titleOf, type Named, type Resource } from './resource';
  import { setAt, type Values } from './values';

  // team: the proposed owner of a new resource that a team can own.
  const props: { resource: Resource<M>; fields: Field<M>[]; saved?: M; team?: string } = $props();
  const { resource, fields, saved, team } = untrack(() => ({ ...props }));
  const { api, noun, path, schema } = resource;
  const [, list] = parentOf(resource);
  const idOf = (item: M) => resource.id?.(item) ?? item.name;
  const byType: Record<string, object> = defaults;
  const form: Form<M> = new Form({
    schema,
    fields,
    saved,
    save,
    initial: { ...byType[schema.name], ...resource.initial?.(), ownerTeam: team } as FormOptions<M>['initial'],
    draft: `${path}/${saved ? idOf(saved) : ''}`,
    reload: () => api.get(idOf(form.base)),
  });
  const allowed = $derived(saved ? mayEdit(resource, saved) : mayCreate(resource));

  // The proposal follows the chosen service, until the user picks another owner.
  let proposed = team;
  async function proposeFor(service: string) {
    const next = await (await import('./owner')).proposeTeam(service);
    const { ownerTeam, manager, service: chosen } = form.value as Values;
    if (form.creating && chosen === service && ownerTeam === proposed && !manager)
      setAt(form.value, 'ownerTeam', (proposed = next));
  }
  $effect(() => {
    const { service } = form.value as Values;
    if (team !== undefined && service) void proposeFor(service as string);
  });

  const secretCalls = (value: M, change: Change) => resource.secretCalls?.(value, change) ?? [];
  const calls = $derived.by(() => {
    const { message, change } = form;
    return change.updateMask.paths.length
      ? [api.saveCall(message, change), ...secretCalls(message, change)]
      : undefined;
  });

  async function save(value: M, change: Change) {
    previewTogether((first) => [first, ...secretCalls(value, change)]);
    if (change.creating) form.partlySaved(await api.create(value, change));
    else if (change.updateMask.paths.length) form.partlySaved(await api.update(value, change).catch(unlessUnchanged));
    await resource.afterSave?.(form.base, change);
    return form.base;
  }

  // The server may normalise an edit to the saved value. Secrets must still be stored then.
  function unlessUnchanged(error: unknown) {
    if (reasonOf(error) !== 'NOTHING_TO_CHANGE') throw error;
    return form.base;
  }

  async function remove() {
    await api.remove(form.base).catch(async (error) => {
      if (!(await form.showConflict(error))) throw error;
      throw new ConnectError(
        `Someone else has changed this ${noun}. Cancel to review the change, or delete it anyway.`,
        Code.Aborted,
      );
    });
    form.discard();
    go(returnPath(list));
  }

  const onsaved = () => (resource.stayOpen ? go(returnPath(pathOf(resource, form.base)), true) : leave());

  function leave() {
    const own = resource.detail && !form.creating ? pathOf(resource, form.base) : list,
      next = returnPath('');
    if (next && resource.finishOnDetail && !saved && !form.creating) go(`${own}?${new URLSearchParams({ next })}`);
    else go(next || own);
  }
</script>

<PageHead title={saved ? titleOf(saved) : `Create ${noun}`} text={resource.about} parent={parentOf(resource)}>
  {#if saved && allowed}<DeleteButton
      kind={api.kind}
      name={idOf(saved)}
      {noun}
      title={titleOf(saved)}
      consequence={resource.deleting}
      call={api.removeCall(saved)}
      {remove}
    />{/if}
</PageHead>
{#if !allowed}<div class="notice">
    <p>
      You do not have permission to {saved ? 'edit' : 'create'} this {noun}. Ask {saved && 'manager' in saved
        ? 'its owner or '
        : ''}an admin.
    </p>
  </div>{/if}
{#if saved || allowed}
  <div class="columns">
    <FormCard {form} verb="{form.creating ? 'Create' : 'Save'} {noun}" readonly={!allowed} {onsaved} oncancel={leave} />
    <div class="stack"><resource.aside {form} /><Consequences {calls} card /></div>
  </div>
{/if}
