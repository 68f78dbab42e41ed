<!-- SPDX-License-Identifier: Apache-2.0 -->
<script lang="ts">
  import { WebhookService, type OutboundStatus, type Webhook } from '$proto/webhook_pb';
  import { client } from '../../api/client';
  import Consequences from '../../forms/Consequences.svelte';
  import type { Form } from '../../forms/form.svelte';
  import Dialog from '../../parts/Dialog.svelte';
  import { me } from '../../shell/who.svelte';
  import Deliveries from './Deliveries.svelte';
  import { recipes, type Recipe } from './recipes';

  interface Secret {
    label: string;
    header?: string;
    urlSuffix?: boolean;
  }
  const { form }: { form: Form<Webhook> } = $props();
  const api = client(WebhookService),
    name = $derived(form.base.name);
  let chosen = $state.raw<Recipe>(),
    removing = $state.raw<Secret>();

  const secretsOf = ({ hasSigningKey, hasUrlSuffix, secretHeaders }: OutboundStatus): Secret[] => [
    ...(hasSigningKey ? [{ label: 'Signing key' }] : []),
    ...(hasUrlSuffix ? [{ label: 'URL suffix', urlSuffix: true }] : []),
    ...secretHeaders.map((header) => ({ label: `${header} header`, header })),
  ];

  async function remove({ header, urlSuffix }: Secret) {
    await api.setWebhookSecret({ name, header, urlSuffix });
  }

  function use(recipe: Recipe) {
    chosen = recipe;
    Object.assign(form.value, {
      url: recipe.url,
      headers: [...recipe.headers],
      events: ['alert.triggered'],
      bodyTemplate: JSON.stringify(recipe.body, null, 2),
    });
  }
</script>

{#if form.creating}
  <section class="card">
    <header><h2>Start from a recipe</h2></header>
    <div class="body stack tight">
      <div class="actions">
        {#each recipes as recipe (recipe.label)}<button onclick={() => use(recipe)}>{recipe.label}</button>{/each}
      </div>
      <small role="status">{chosen?.steps ?? 'Fills in the form to create an issue for each new alert.'}</small>
    </div>
  </section>
{:else}
  <Deliveries
    read={async () => (await api.getWebhook({ name })).webhook}
    test={me.admin ? () => api.testWebhook({ name }) : undefined}
    hint="Sends an example event with the saved settings. A ticket system creates a real ticket."
  >
    {#snippet children(status)}
      <section class="card">
        <header><h2>Stored secrets</h2></header>
        <ul class="list">
          {#each secretsOf(status) as secret (secret.label)}
            <li>
              <span class="grow">{secret.label}</span>{#if me.admin}<button
                  class="compact"
                  aria-label="Remove {secret.label}"
                  onclick={() => (removing = secret)}
                >
                  Remove
                </button>{/if}
            </li>
          {/each}
          {#if !status.hasSigningKey}<li class="dim">There is no signing key, so requests are not signed.</li>{/if}
        </ul>
      </section>
    {/snippet}
  </Deliveries>
{/if}
<p><small><a href="/docs/guides/webhooks.md" target="_blank">Template variables, signatures and retries</a></small></p>
{#if removing}
  <Dialog
    title="Remove secret: {removing.label}"
    verb="Remove secret"
    danger
    submit={() => remove(removing!)}
    onclose={() => (removing = undefined)}
  >
    <p>Later requests are sent without it. This cannot be undone.</p>
    <Consequences calls={[[WebhookService.method.setWebhookSecret, { name, ...removing }]]} />
  </Dialog>
{/if}
