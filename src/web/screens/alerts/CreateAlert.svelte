<!-- Triggers an alert by hand. -->
<script lang="ts">
  import { AlertSeverity } from '$proto/alert_pb';
  import { numberOf } from '../../api/incident';
  import Picker from '../../forms/Picker.svelte';
  import { services } from '../../forms/sources';
  import Dialog from '../../parts/Dialog.svelte';
  import { param, setParams } from '../../shell/router.svelte';
  import { alerts, SEVERITIES } from './alerts';

  const { onclose }: { onclose: () => void } = $props();
  let chosen = $state([param('service').value].filter(Boolean));
  const signal = $state({ summary: '', details: '', severity: AlertSeverity.ERROR });

  async function submit() {
    const { alert } = await alerts.triggerAlert({ service: chosen[0], signal });
    setParams({ alert: `${numberOf(alert!.id)}` });
  }
</script>

<Dialog title="Create alert" verb="Create and page" {submit} {onclose}>
  <div class="field">
    <span>Service</span>
    <Picker source={services} values={chosen} onchange={(names) => (chosen = names)} required aria-label="Service" />
    <small>The service's escalation policy decides who is paged.</small>
  </div>
  <label>Summary <input bind:value={signal.summary} required dir="auto" /></label>
  <label>
    Severity <select bind:value={signal.severity}>
      {#each SEVERITIES as name, i (name)}<option value={i + 1}>{name}</option>{/each}
    </select>
  </label>
  <label>Details (optional) <textarea bind:value={signal.details} rows="3" dir="auto"></textarea></label>
</Dialog>
