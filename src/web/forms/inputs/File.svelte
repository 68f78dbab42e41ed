<!-- Reads a file into a bytes field, or with `text` into a string field. -->
<script lang="ts">
  import type { InputProps } from '../fields';
  import { SecretValue } from '../values';

  const { field, value, onchange, control }: InputProps<Uint8Array | string | SecretValue, 'file'> = $props();
  let input: HTMLInputElement,
    problem = $state('');
  const size = $derived((value instanceof SecretValue ? value.value : value)?.length ?? 0);
  const kib = (bytes: number) => `${Math.ceil(bytes / 1024)} KiB`;

  async function read() {
    const file = input.files?.[0];
    if (!file) return;
    problem =
      file.size > field.maxBytes
        ? `${file.name} is ${kib(file.size)}. Choose a file of at most ${kib(field.maxBytes)}.`
        : '';
    if (problem) return void (input.value = '');
    const content = field.text ? await file.text() : new Uint8Array(await file.arrayBuffer());
    onchange(field.secret ? new SecretValue(content) : content);
  }

  function remove() {
    input.value = '';
    onchange(undefined);
  }
</script>

<div class="row">
  <input
    {...control}
    class="grow"
    type="file"
    required={field.required && !size}
    accept={field.accept}
    bind:this={input}
    onchange={read}
  />
  {#if size}<button type="button" class="compact" onclick={remove}>Remove file ({kib(size)})</button>{/if}
</div>
{#if problem}<small class="warn" role="alert">{problem}</small>{/if}

<style>
  input {
    padding: 0.3125rem;
  }
</style>
