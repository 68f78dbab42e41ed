<!-- An alert's state as a badge. -->
<script lang="ts">
  import { AlertState, type Alert } from '$proto/alert_pb';
  import { word } from '../../api/words';
  import Icon from '../../parts/Icon.svelte';
  import { burns } from './alerts';

  const { alert }: { alert: Alert } = $props();
  const icons = ['bell', 'bell', 'check', 'mute', 'check'] as const;
</script>

<span
  class={[
    'badge',
    { fire: burns(alert), dim: alert.state === AlertState.SILENCED, ok: alert.state === AlertState.RESOLVED },
  ]}
>
  <Icon name={icons[alert.state]} />{word(AlertState[alert.state])}
</span>
