<!-- Chooses who is paged about Watchfire itself: all admins, or an escalation policy. -->
<script lang="ts">
  import { ServiceService } from '$proto/service_pb';
  import { SettingsService } from '$proto/settings_pb';
  import { client } from '../../api/client';
  import Picker from '../../forms/Picker.svelte';
  import { policies } from '../../forms/sources';
  import Icon from '../../parts/Icon.svelte';
  import Problem from '../../parts/Problem.svelte';
  import { Sending } from '../../parts/sending.svelte';
  import { OWN_SERVICE } from './progress';

  interface Props {
    saved: string; // the escalation policy; empty for all admins
    suggested?: string;
    admins: string; // their names
    unreachable: boolean; // the saved choice would page nobody
    onsaved: () => void;
  }
  const { saved, suggested = '', admins, unreachable, onsaved }: Props = $props();
  const id = $props.id(),
    sending = new Sending();
  // Each reload of the checklist touches the props. Only another saved value may replace an unsaved choice.
  const savedByPolicy = $derived(!!saved),
    initialPolicy = $derived(saved || suggested);
  let byPolicy = $derived(savedByPolicy),
    policy = $derived(initialPolicy);

  async function save() {
    const selfMonitoringPolicy = byPolicy ? policy : '',
      services = client(ServiceService);
    if (selfMonitoringPolicy !== saved)
      await client(SettingsService).updateSettings({
        settings: { selfMonitoringPolicy },
        updateMask: { paths: ['self_monitoring_policy'] },
      });
    if (selfMonitoringPolicy && !(await services.getService({ name: OWN_SERVICE })).service?.displayName)
      await services.updateService({ service: { name: OWN_SERVICE, displayName: 'Watchfire' } });
    onsaved();
  }

  function onsubmit(event: Event) {
    event.preventDefault();
    void sending.run(save);
  }
</script>

<form class="stack" {onsubmit}>
  <fieldset>
    <legend>When a server or provider of Watchfire fails, page</legend>
    <div class="choices">
      <label class="check">
        <input type="radio" name={id} value={false} bind:group={byPolicy} />
        <span class="grow"><b>All admins</b><small>Now <bdi>{admins}</bdi>. New admins are included.</small></span>
      </label>
      <label class="check">
        <input type="radio" name={id} value={true} bind:group={byPolicy} />
        <span class="grow"><b>An escalation policy</b><small>For a team that operates Watchfire.</small></span>
      </label>
    </div>
  </fieldset>
  {#if byPolicy}
    <div class="field">
      <span><label for={id}>Escalation policy</label></span>
      <Picker
        {id}
        source={policies}
        values={policy ? [policy] : []}
        onchange={([name = '']) => (policy = name)}
        required
      />
    </div>
  {/if}
  {#if unreachable}
    <div class="notice fire">
      <Icon name="mute" />
      <p>
        <b>Nobody would be paged now.</b>
        {saved
          ? 'Give someone in the policy a contact method, and end any silence or maintenance of the service Watchfire.'
          : 'An admin needs a verified contact method that has a provider.'}
      </p>
    </div>
  {/if}
  <Problem text={sending.error} />
  <div class="actions"><button class="go" aria-disabled={sending.busy}>Save operators</button></div>
</form>
