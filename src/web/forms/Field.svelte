<!-- One field with its label, hint and error. A custom editor can pass its own input as children. -->
<script lang="ts">
  import type { Component, Snippet } from 'svelte';
  import Icon from '../parts/Icon.svelte';
  import Fields from './Fields.svelte';
  import type { AnyField, InputProps } from './fields';
  import type { Form } from './form.svelte';
  import IdField from './IdField.svelte';
  import { inputs } from './inputs/index';
  import Repeat from './Repeat.svelte';
  import { getAt, join, setAt } from './values';

  type Props = InputProps<unknown, AnyField['kind']>;
  const {
    form,
    field,
    at = '',
    children,
  }: { form: Form; field: AnyField; at?: string; children?: Snippet<[Props['control']]> } = $props();
  const id = $props.id();
  const path = $derived(join(at, field.key));
  const value = $derived(field.get ? field.get(getAt(form.value, at) ?? {}) : getAt(form.value, path));
  const error = $derived(form.errors[path]);
  const disabled = $derived(field.fixed && !form.creating);
  const required = $derived(field.required && (!field.mayStayEmpty || form.creating || !!getAt(form.base, path)));
  const component = $derived(field.kind === 'custom' || field.kind === 'choice' ? field.component : undefined);
  const notesId = $derived(error || field.hint ? `${id}-notes` : undefined);
  const control = $derived({
    id,
    required,
    placeholder: field.placeholder,
    'data-exact': field.exact,
    'aria-invalid': !!error,
    'aria-describedby': notesId,
  });
  const manyControls = $derived(
    field.kind === 'choice'
      ? field.many || !!component || field.choices.some((choice) => choice.hint)
      : ['group', 'repeat', 'matchers', 'hours'].includes(field.kind),
  );

  $effect(() => {
    const place = { path, field },
      { mounted } = form;
    if (field.key) mounted.add(place);
    return () => void mounted.delete(place);
  });

  function onchange(next: unknown) {
    if (field.set) field.set(getAt(form.value, at), next as never, form.creating);
    else setAt(form.value, path, next);
    form.errors[path] = '';
  }
</script>

{#snippet notes()}
  {#if notesId}
    <div id={notesId}>
      {#if error}<small class="warn" role="alert" data-error><Icon name="warning" /> {error}</small>{/if}
      {#if field.hint}<small>{field.hint}</small>{/if}
    </div>
  {/if}
{/snippet}

{#snippet labelled()}
  <fieldset
    class={['field', { beside: field.labelAt === 'side' }]}
    {disabled}
    role={manyControls ? undefined : 'none'}
    aria-describedby={manyControls ? notesId : undefined}
  >
    {#if manyControls}<legend class={{ heading: field.kind === 'group' }}>{field.label}</legend>
    {:else}<span class={{ off: field.labelAt === 'hidden' }}>
        <label for={id}>{field.label}</label>
        {#if required && !disabled}<span class="dim required" aria-hidden="true">(required)</span>{/if}
      </span>{/if}
    {#if children}{@render children(control)}
    {:else if field.kind === 'group'}<Fields {form} fields={field.fields} at={path} />
    {:else if field.kind === 'repeat'}<Repeat {form} {field} {path} />
    {:else}
      {const Input = $derived((component ?? inputs[field.kind as keyof typeof inputs]) as Component<Props>)}
      <Input {field} {value} {onchange} {control} beforeSave={form.beforeSave} />
    {/if}
    {@render notes()}
  </fieldset>
{/snippet}

{#if field.kind === 'section'}
  <details open={!field.folded}>
    <summary class="row">
      <span class="grow">
        <b>{field.label}</b>{#if field.hint}<small>{field.hint}</small>{/if}
      </span><Icon name="down" />
    </summary>
    <Fields {form} fields={field.fields} {at} />
  </details>
{:else if field.kind === 'toggle'}
  {const inverted = $derived(!!field.inverted)}
  <div class="field">
    <label class="check">
      <input
        type="checkbox"
        {...control}
        {disabled}
        bind:checked={() => !!value !== inverted, (on) => onchange(on !== inverted)}
      />{field.label}
    </label>
    {@render notes()}
  </div>
{:else if field.kind === 'id'}
  <IdField {form} id={value as string} nested={!!at} kinds={field.kinds}>{@render labelled()}</IdField>
{:else}
  {@render labelled()}
{/if}

<style>
  details {
    margin-top: 0.25rem;
    padding-top: 0.875rem;
    border-top: 1px solid var(--line);
  }
  details[open] > summary {
    margin-bottom: 0.875rem;
  }
  .beside {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 0.25rem 0.5rem;
  }
  label[for] {
    display: inline;
  }
  .required {
    font-weight: 400;
  }
  .heading {
    margin-block: 0.5rem 0.75rem;
    font-size: var(--text);
    font-weight: 600;
  }
  fieldset:disabled :global(:is(input, select, textarea, .tokens)) {
    border-color: var(--line-2);
    background-color: var(--wash);
  }
  fieldset:disabled :global(button) {
    display: none;
  }
</style>
