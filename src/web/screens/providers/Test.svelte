<!-- Beside the provider form: a test message through the saved provider, setup instructions and a sample page. -->
<script lang="ts">
  import { Channel } from '$proto/contact_pb';
  import { ProviderService, Vendor, type Provider, type TestProviderResponse } from '$proto/provider_pb';
  import Consequences from '../../forms/Consequences.svelte';
  import type { Form } from '../../forms/form.svelte';
  import Dialog from '../../parts/Dialog.svelte';
  import Icon from '../../parts/Icon.svelte';
  import Problem from '../../parts/Problem.svelte';
  import { Sending } from '../../parts/sending.svelte';
  import Steady from '../../parts/Steady.svelte';
  import { me } from '../../shell/who.svelte';
  import { channelOf, kindOf, providers } from './providers';
  import Sample from './Sample.svelte';
  import SlackApp from './SlackApp.svelte';
  import TeamsBot from './TeamsBot.svelte';

  const { form }: { form: Form<Provider> } = $props();
  const kind = $derived(kindOf(form.value)),
    channel = $derived(channelOf(form.value));
  const teamsBot = $derived(form.value.channel === Channel.TEAMS_BOT);
  const sending = new Sending();
  let address = $state(''),
    clearing = $state(false),
    result = $state.raw<TestProviderResponse>();
  const passed = $derived(result?.accepted && !result.callFailed);

  function onsubmit(event: Event) {
    event.preventDefault();
    result = undefined;
    void sending.run(
      async () =>
        (result = await providers.testProvider(
          { name: form.base.name, address, waitSeconds: 50 },
          { timeoutMs: 55_000 },
        )),
    );
  }
</script>

{#if teamsBot && me.admin}<TeamsBot {form} />{/if}
{#if !form.creating && me.admin}
  <section class="card">
    <header><h2>Test this provider</h2></header>
    <form class="body stack tight" {onsubmit}>
      {#if !kind?.testWithoutAddress}
        <label class="field">
          <span>Send to</span><input
            placeholder={teamsBot ? 'Team/Channel' : channel?.addressExample}
            bind:value={address}
          />
          <small>{teamsBot ? 'A channel' : channel?.addressLabel}. Leave empty to use your own contact method.</small>
        </label>
      {/if}
      <div>
        <button disabled={form.dirty} aria-disabled={sending.busy}>
          <Icon name="send" /><Steady text={sending.busy ? 'Sending…' : 'Send test'} fits={['Send test', 'Sending…']} />
        </button>
      </div>
      {#if form.dirty}<small>Save your changes before testing.</small>{/if}
      {#if sending.busy && form.base.vendor === Vendor.SIP}<small>Answer the call, and press any key.</small>{/if}
      <Problem text={sending.error} />
      {#if result}
        <div class="notice {passed ? 'ok' : 'fire'}" role="status">
          <p>
            <b>{passed ? 'The provider accepted the test message.' : 'The test failed.'}</b>
            <bdi>{result.accepted ? result.address : result.detail}</bdi> <bdi>{result.providerMessage}</bdi>
            {#if result.callResult}<br />Result of the call: <bdi>{result.callResult}</bdi>{/if}
          </p>
        </div>
        {#if result.warning}<div class="notice warn" role="status"><p>{result.warning}</p></div>{/if}
      {/if}
    </form>
  </section>
{/if}
{#if !form.creating && me.admin && kind?.secrets.length && !kind.secrets.some(({ required }) => required)}
  <div><button onclick={() => (clearing = true)}>Remove stored secret</button></div>
{/if}
{#if clearing}
  <Dialog
    title="Remove the secret?"
    verb="Remove secret"
    danger
    submit={() => providers.setProviderSecret({ name: form.base.name })}
    onclose={() => (clearing = false)}
  >
    <p>The provider then sends without credentials.</p>
    <Consequences calls={[[ProviderService.method.setProviderSecret, { name: form.base.name }]]} />
  </Dialog>
{/if}
{#if kind?.hint && !teamsBot}<section class="card">
    <header><h2>Setting up {kind.label}</h2></header>
    {#if kind.appManifest}
      <SlackApp manifest={kind.appManifest} />
    {:else}
      <p class="body" data-technical>{kind.hint}</p>
    {/if}
  </section>{/if}
<Sample provider={form.value} />

<style>
  p {
    overflow-wrap: anywhere;
  }
</style>
