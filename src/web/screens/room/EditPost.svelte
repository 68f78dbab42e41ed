<!-- SPDX-License-Identifier: Apache-2.0 -->
<script lang="ts">
  import { Code, ConnectError } from '@connectrpc/connect';
  import { untrack } from 'svelte';
  import { SvelteMap } from 'svelte/reactivity';
  import type { Incident } from '$proto/incident_pb';
  import { StatusService, type StatusPost } from '$proto/status_pb';
  import { client } from '../../api/client';
  import Dialog from '../../parts/Dialog.svelte';
  import Groups from '../../parts/Groups.svelte';
  import ComponentStates from '../status/ComponentStates.svelte';
  import { hasComponent, ownState, proposedState, statesOf, type State } from '../status/states';
  import { asCommander } from './command';

  interface Props {
    incident: Incident;
    post: StatusPost;
    hasStates: boolean; // its states count on the status page
    onclose: () => void;
  }
  let { incident, post, hasStates, onclose }: Props = $props();
  const api = client(StatusService),
    saved = untrack(() => post);
  let body = $state(saved.body),
    title = $state(saved.title),
    components = $state.raw(saved.componentGroups);
  const chosen = new SvelteMap<string, State>();
  const stateOf = (name: string) =>
    chosen.get(name) ??
    (hasComponent(saved.componentGroups, name) ? ownState(saved, name) : proposedState(incident, [], name));
  const restated = $derived(hasStates && (chosen.size > 0 || components !== saved.componentGroups));
  let advised = $state(false),
    overrideFindings = $state(false);

  // Sends only what has changed, so that it does not undo another person's edit.
  async function submit() {
    if (!components.length && saved.componentGroups.length)
      throw new ConnectError('Select at least one component, or withdraw the post.', Code.InvalidArgument);
    const changes = {
      body: body === saved.body ? '' : body,
      title: title === saved.title ? '' : title,
      componentGroups: components === saved.componentGroups ? [] : components,
      states: restated ? statesOf(components, stateOf) : undefined,
    };
    if (!changes.body && !changes.title && !changes.componentGroups.length && !changes.states) return;
    advised = changes.body !== '' && (await api.checkStatusDraft({ body })).findings.length > 0;
    await api.editStatusPost({ ...asCommander(incident), number: saved.number, ...changes, overrideFindings });
  }
</script>

<Dialog title="Edit status post {saved.number}" verb="Save" {submit} {onclose}>
  <label>Text <textarea class="field" dir="auto" rows="5" required bind:value={body}></textarea></label>
  <label>
    Heading <input class="field" dir="auto" required={saved.title !== ''} placeholder="Unchanged" bind:value={title} />
  </label>
  <Groups chosen={components} onchange={(names) => (components = names)} />
  {#if hasStates}
    <ComponentStates {components} {stateOf} onchange={(name, state) => chosen.set(name, state)} />
  {/if}
  {#if advised}<label class="tick">
      <input type="checkbox" bind:checked={overrideFindings} /> Save despite the wording advice
    </label>{/if}
  <p class="dim">Subscribers are not notified again.</p>
</Dialog>
