<!-- One figure of the review, beside that of the period before. Both lead to their alerts. -->
<script lang="ts">
  import type { ReviewFigures } from '$proto/report_pb';
  import { count } from '../../api/words';
  import type { LinkTo } from './report';

  interface Props {
    figures: ReviewFigures;
    of: 'disturbed_nights' | 'interruptions';
    only?: Record<string, string>; // narrows the list of alerts
    linkTo: LinkTo;
    linkToPrevious?: LinkTo; // absent if the cluster is younger than the period
    named?: boolean; // "4 nights" instead of "4"
  }
  const { figures, of, only, linkTo, linkToPrevious, named = false }: Props = $props();
  const [now, before, noun] = $derived(
    of === 'interruptions'
      ? [figures.interruptions, figures.previousInterruptions, 'interruption']
      : [figures.disturbedNights, figures.previousDisturbedNights, 'night'],
  );
  const text = $derived(named ? count(now, noun) : now);
</script>

<span>
  {#if now}<a class="link" href={linkTo(of, only)} aria-label={count(now, noun)}>{text}</a>{:else}{text}{/if}
  {#if linkToPrevious}
    <span class="dim before">
      (was {#if before}<a class="link" href={linkToPrevious(of, only)} aria-label="{count(before, noun)} before">
          {before}
        </a>{:else}0{/if})
    </span>
  {/if}
</span>

<style>
  span {
    white-space: nowrap;
  }
  .before {
    font-size: var(--small);
  }
  .link {
    margin: -0.5rem;
    padding: 0.5rem;
  }
</style>
