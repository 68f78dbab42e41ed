<!-- Chooses an incident's services in its edit dialog. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import Picker from './Picker.svelte';
  import { services } from './sources';

  const { initial, onchange }: { initial: string[]; onchange: (services: string[]) => void } = $props();
  const id = $props.id();
  let values = $state.raw(untrack(() => initial));
</script>

<div class="field">
  <span><label for={id}>Services (optional)</label></span>
  <Picker {id} source={services} {values} onchange={(chosen) => onchange((values = chosen))} many />
</div>
