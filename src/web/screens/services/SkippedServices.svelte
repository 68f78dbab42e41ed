<!-- The restricted services to which a silence does not apply. -->
<script lang="ts" module>
  import type { SkippedServices } from '$proto/common_pb';
  import { count } from '../../api/words';
  import { resourceName } from '../../shell/names.svelte';

  const SHOWN = 10;

  // "Skips 2 restricted services: Billing, Checkout", or empty.
  export function skipsText(skipped?: SkippedServices) {
    if (!skipped?.total) return '';
    const names = skipped.services.slice(0, SHOWN).map((name) => resourceName('service', name)),
      others = skipped.total - names.length;
    return `Skips ${count(skipped.total, 'restricted service')}: ${names.join(', ')}${others ? ` and ${others} more` : ''}`;
  }
</script>

<script lang="ts">
  const { skipped }: { skipped?: SkippedServices } = $props();
</script>

{#if skipped?.total}
  <div class="notice warn">
    <p><b>{skipsText(skipped)}.</b> Those alerts still page. To silence them, ask the service's team or an admin.</p>
  </div>
{/if}
