<!-- An alert's status as a badge. -->
<script lang="ts">
  import { AlertState, type Alert } from '$proto/alert_pb';
  import { word } from '../../api/words';
  import Icon from '../../parts/Icon.svelte';
  import type { IconName } from '../../parts/icons';
  import { burns } from './alerts';
  import { readStatuses, statusOf } from './statuses.svelte';

  // status: the server's word, if the screen has read it with the alert.
  const { alert, status }: { alert: Alert; status?: string } = $props();
  const looks: Record<string, [icon: IconName, tone?: string] | undefined> = {
    triggered: ['bell'],
    pending: ['bell'],
    snoozed: ['clock'],
    waiting: ['clock', 'dim'],
    silenced: ['mute', 'dim'],
    expired: ['help', 'dim'],
    unknown: ['help', 'dim'],
    resolved: ['check', 'ok'],
    closed: ['check', 'ok'],
  };
  $effect(() => void (status === undefined && readStatuses([alert])));
  const said = $derived(status ?? statusOf(alert));
  // If the server has not answered, the alert's state is the nearest word.
  const shown = $derived(said || AlertState[alert.state].toLowerCase());
  const [icon, tone] = $derived<[IconName, string?]>(looks[shown] ?? ['check']);
</script>

<span class={['badge', tone, { fire: burns(alert) }]} style:visibility={said === undefined ? 'hidden' : undefined}>
  <Icon name={icon} />{word(shown.toUpperCase())}
</span>
