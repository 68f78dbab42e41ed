<!-- An alert's state as a badge. -->
<script lang="ts">
  import { AlertState, type Alert } from '$proto/alert_pb';
  import { isDuty, isRequest } from '../../api/alert';
  import { word } from '../../api/words';
  import Icon from '../../parts/Icon.svelte';
  import { burns, waitingText } from './alerts';

  const { alert }: { alert: Alert } = $props();
  const icons = ['bell', 'bell', 'check', 'mute', 'check'] as const;
  const waits = $derived(
    alert.state !== AlertState.RESOLVED && alert.state !== AlertState.TRIGGERED && !!waitingText(alert),
  );
  // It has ended, but nothing says that its problem is over.
  const inDoubt = $derived(alert.state === AlertState.RESOLVED && (alert.expired || !!alert.unknownBecause));
  const label = $derived.by(() => {
    if (alert.state === AlertState.TRIGGERED && (isRequest(alert) || isDuty(alert))) return 'Waiting';
    if (waits) return 'Waiting';
    if (alert.state === AlertState.RESOLVED && isRequest(alert)) return 'Closed';
    if (inDoubt) return alert.expired ? 'Expired' : 'Unknown';
    if (alert.state === AlertState.ACKNOWLEDGED && alert.snoozed) return 'Snoozed';
    return alert.state === AlertState.ACKNOWLEDGED && isRequest(alert) ? 'Accepted' : word(AlertState[alert.state]);
  });
</script>

<span
  class={[
    'badge',
    {
      fire: burns(alert),
      dim: waits || inDoubt || alert.state === AlertState.SILENCED,
      ok: alert.state === AlertState.RESOLVED && !inDoubt,
    },
  ]}
>
  <Icon name={waits ? 'clock' : inDoubt ? 'help' : icons[alert.state]} />{label}
</span>
