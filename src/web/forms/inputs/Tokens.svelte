<!-- References, and lists of free text. -->
<script lang="ts">
  import type { InputProps } from '../fields';
  import Picker from '../Picker.svelte';

  const { field, value, onchange, control }: InputProps<string | string[], 'reference' | 'list'> = $props();
  const many = $derived(field.kind === 'list' || !!field.many);
</script>

<Picker
  {...control}
  {many}
  free={field.kind === 'list'}
  source={field.kind === 'list' ? field.suggest : field.to}
  values={[value || []].flat()}
  onchange={(values) => onchange(many ? values : (values[0] ?? ''))}
/>
