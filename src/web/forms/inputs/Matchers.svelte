<!-- Label matchers in Alertmanager's syntax, edited as label, operator and value. -->
<script lang="ts">
  import Icon from '../../parts/Icon.svelte';
  import type { InputProps } from '../fields';
  import MatcherWarnings from './MatcherWarnings.svelte';

  const { field, value = [], onchange, control, beforeSave }: InputProps<string[], 'matchers'> = $props();
  const operators = { '=': 'equals', '!=': 'does not equal', '=~': 'matches regex', '!~': 'does not match' };
  const quote = (text: string) => `"${text.replace(/["\\]/g, '\\$&').replaceAll('\n', '\\n')}"`;
  const unquote = (text: string) =>
    /^"([^]*)"$/.exec(text)?.[1].replace(/\\(["\\n])/g, (_, c: string) => (c === 'n' ? '\n' : c)) ?? text;

  function parse(matcher: string) {
    const [, label = matcher, operator = '=', text = ''] =
      /^("(?:\\.|[^"\\])*"|[^=!]*?)\s*(=~|!~|!=|=)\s*([^]*)$/.exec(matcher.trim()) ?? [];
    return { label: unquote(label), operator, text: unquote(text) };
  }

  function edit(i: number, part: Partial<ReturnType<typeof parse>>) {
    const { label, operator, text } = { ...parse(value[i]), ...part };
    onchange(
      value.map((old, k) =>
        k === i ? `${/^[\w./-]*$/.test(label) ? label : quote(label)}${operator}${quote(text)}` : old,
      ),
    );
  }
</script>

{#each value as matcher, i (i)}
  {const row = $derived(parse(matcher))}
  <div class="matcher">
    <input
      aria-label="Label {i + 1}"
      placeholder="Label"
      required
      list={control.id}
      autocapitalize="off"
      bind:value={() => row.label, (label) => edit(i, { label })}
    />
    <select aria-label="Operator {i + 1}" bind:value={() => row.operator, (operator) => edit(i, { operator })}>
      {#each Object.entries(operators) as [operator, words] (operator)}<option value={operator}>{words}</option>{/each}
    </select>
    <input
      class="value"
      aria-label="Value {i + 1}"
      placeholder="Value"
      autocapitalize="off"
      bind:value={() => row.text, (text) => edit(i, { text })}
    />
    <button
      type="button"
      class="square plain"
      aria-label="Remove condition {i + 1}"
      onclick={() => onchange(value.filter((_, k) => k !== i))}
    >
      <Icon name="x" />
    </button>
  </div>
{/each}
<MatcherWarnings conditions={value.map(parse)} field={field.key!} {beforeSave} />
<datalist id={control.id}>
  {#each ['alertname', 'service', 'severity', 'source', 'summary'] as label (label)}<option value={label}
    ></option>{/each}
</datalist>
<div>
  <button type="button" class="compact add" onclick={() => onchange([...value, '=""'])}>
    <Icon name="plus" />Add condition
  </button>
</div>

<style>
  .matcher {
    display: grid;
    grid-template-columns: 2fr auto 3fr auto;
    gap: 0.375rem;
    align-items: center;
  }
  @media (max-width: 47.99rem) {
    .matcher {
      grid-template-columns: 1fr 1fr auto;
      margin-bottom: 0.5rem;
    }
    .value {
      grid-area: 2 / 1 / 3 / 3;
    }
  }
</style>
