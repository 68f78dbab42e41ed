<!-- How many of a service's recent alerts woke nobody, if any. -->
<script lang="ts">
  import { query } from '../../api/live';
  import { MINUTE } from '../../api/time';
  import { changes, count } from '../../api/words';
  import Icon from '../../parts/Icon.svelte';
  import { services } from './stages';

  const { service, manages }: { service: string; manages: boolean } = $props();
  const answer = query(() => services.getServiceActivity({ services: [service], countRecent: true }), changes('service'), MINUTE);
  const activity = $derived($answer.data?.activities.at(0));
</script>

{#if activity?.recentLowUrgency}
  {const { recent, recentLowUrgency } = $derived(activity)}
  <div class="notice">
    <Icon name="mute" />
    <p>
      <b>{recentLowUrgency} of {count(recent, 'recent alert')} {recentLowUrgency === 1 ? 'was' : 'were'} not urgent.</b>
      Such alerts wake nobody and do not escalate.
    </p>
    {#if manages}<a class="button compact" href="/services/{service}/edit">Change urgency</a>{/if}
  </div>
{/if}
