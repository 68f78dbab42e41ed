<!-- Warns of the services that a backup pager does not page for. -->
<script lang="ts">
  import { count } from '../../api/words';
  import Icon from '../../parts/Icon.svelte';
  import { me } from '../../shell/who.svelte';
  import { serviceList } from '../outage/words';

  const { services = [], stay = false }: { services?: string[]; stay?: boolean } = $props();
</script>

{#if services.length}
  <div class="notice warn">
    <Icon name="warning" />
    <p>
      <b>
        {stay
          ? count(services.length, 'service stays', 'services stay')
          : count(services.length, 'service is', 'services are')}
        in shadow mode, and {services.length === 1 ? 'pages' : 'page'} nobody:
      </b>
      {serviceList(services)}.
      {#if me.admin && !stay}<a class="link" href="/settings/go-live">Go live</a>{/if}
    </p>
  </div>
{/if}
