<!-- The server's warnings about conditions that look mistaken, such as "host equals lb-*". -->
<script lang="ts">
  import { AlertService } from '$proto/alert_pb';
  import { client } from '../../api/client';
  import { capitalise } from '../../api/words';
  import Icon from '../../parts/Icon.svelte';
  import { Preview } from '../../screens/oncall/preview.svelte';
  import { FieldError } from '../form.svelte';

  interface Props {
    conditions: { label: string; operator: string; text: string }[];
    field: string;
    beforeSave?: Set<() => Promise<void>>;
  }
  const { conditions, field, beforeSave }: Props = $props();

  // As a person would type them for the CLI: quotes would tell the server that a star is meant literally.
  const matchers = $derived(
    conditions
      .filter(({ label, text }) => /^[\w./-]+$/.test(label) && text)
      .map(
        ({ label, operator, text }) =>
          label + operator + (/^[\s=~]|["'`,{}\\\n]/.test(text) ? JSON.stringify(text) : text),
      ),
  );
  const check = (matchers: string[]): Promise<string[]> =>
    client(AlertService)
      .matchAlerts({ matchers })
      .then(
        ({ warnings }) => warnings,
        () => [], // saving reports a condition that is invalid
      );
  const warnings = new Preview(() => (matchers.length ? matchers : undefined), check);

  // Somebody who saves before the warning has appeared would never see it.
  async function stopAtUnseenWarning(): Promise<void> {
    const seen = warnings.result ?? [];
    warnings.result = matchers.length ? await check(matchers) : [];
    if (warnings.result.some((warning) => !seen.includes(warning)))
      throw new FieldError(field, 'Check the warning. To keep the condition, save again.');
  }
  $effect(() => {
    beforeSave?.add(stopAtUnseenWarning);
    return () => void beforeSave?.delete(stopAtUnseenWarning);
  });
</script>

{#each warnings.result ?? [] as warning, i (i)}
  <div class="notice warn" role="status">
    <Icon name="warning" />
    <p data-technical>{capitalise(warning.replace('=~ or !~', '“matches regex” or “does not match”'))}.</p>
  </div>
{/each}
