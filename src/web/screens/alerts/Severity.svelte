<!-- An alert's severity, as a shape and a word. An alert that a person or Watchfire raised shows its kind instead. -->
<script lang="ts">
  import { AlertKind, AlertSeverity, type Alert } from '$proto/alert_pb';
  import { word } from '../../api/words';
  import Icon from '../../parts/Icon.svelte';
  import type { IconName } from '../../parts/icons';

  type Look = [tone: string, icon: IconName];
  const { alert }: { alert: Alert } = $props();
  const severity = $derived(alert.signal!.severity);
  const kinds: Partial<Record<AlertKind, Look>> = {
    [AlertKind.RESPONDER_REQUEST]: ['you', 'adduser'],
    [AlertKind.COMMANDER_REQUEST]: ['you', 'adduser'],
    [AlertKind.HANDOFF]: ['you', 'repeat'],
    [AlertKind.TAKEOVER]: ['you', 'repeat'],
    [AlertKind.COMMAND_CHANGE]: ['warn', 'repeat'],
    [AlertKind.COMMANDER_ASSIGNED]: ['you', 'flame'],
    [AlertKind.SITREP_DUE]: ['warn', 'clock'],
    [AlertKind.UPDATE_OVERDUE]: ['warn', 'clock'],
    [AlertKind.OUTAGE_RETURNED]: ['warn', 'globe'],
    [AlertKind.HOLD_ENDING]: ['warn', 'clock'],
    [AlertKind.MAINTENANCE_CAUSE]: ['warn', 'calendar'],
    [AlertKind.REGION_LOST]: ['fire', 'globe'],
  };
  const severities: Partial<Record<AlertSeverity, Look>> = {
    [AlertSeverity.CRITICAL]: ['fire', 'diamond'],
    [AlertSeverity.ERROR]: ['warn', 'triangle'],
  };
  const [tone, icon] = $derived<Look>(
    alert.signal!.test ? ['you', 'bell'] : (kinds[alert.kind] ?? severities[severity] ?? ['dim', 'circle']),
  );
</script>

<span class="status {tone}">
  <Icon name={icon} />{alert.signal!.test ? 'Test' : alert.kindLabel || word(AlertSeverity[severity])}
</span>
