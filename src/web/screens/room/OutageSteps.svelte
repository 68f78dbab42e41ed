<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- In place of the next step while there is no quorum: what this person can still do for an open incident. -->
<script lang="ts">
  import type { Incident } from '$proto/incident_pb';
  import type { Brief } from '../../api/incident';
  import { moment, now } from '../../api/time';
  import { nameOf } from '../../shell/who.svelte';
  import type { Ask } from './command';

  interface Props {
    brief: Brief;
    incident: Incident;
    write: (what: 'sitrep' | 'post') => void;
    ask: Ask;
  }
  interface Step {
    text: string;
    verb: string;
    run: () => unknown;
  }
  const { brief, incident, write, ask }: Props = $props();
  const works = (name: string): boolean => brief.actions.can(name) && !brief.actions.get(name)?.needsQuorum;

  // The first is the main one. A sitrep from before the outage does not mention it.
  function stepsNow(): Step[] {
    const reported = !!brief.sitrep?.noQuorum?.pending && moment(incident.nextSitrepDueAt) > $now;
    const sitrep = { text: 'Tell the company what is happening', verb: 'Write sitrep', run: () => write('sitrep') };
    const post = { text: 'Tell customers what is happening', verb: 'Post status update', run: () => write('post') };
    const steps = [...(works('post_sitrep') ? [sitrep] : []), ...(works('post_status') ? [post] : [])];
    if (steps.length || !works('claim/commander')) return reported ? steps.reverse() : steps;
    const text = `If ${nameOf(incident.commander)} cannot act, take command to send updates`;
    return [{ text, verb: 'Take command', run: () => ask((q) => q.takeCommand(incident)) }];
  }
  const steps = $derived(stepsNow());
</script>

{#if steps.length}
  <section class="actions" aria-label="Next step">
    <h2 class="grow"><bdi>{steps[0].text}</bdi></h2>
    {#each steps as { verb, run }, i (verb)}<button class={{ go: i === 0 }} onclick={run}>{verb}</button>{/each}
  </section>
{/if}

<style>
  section {
    padding: 0.875rem var(--s4);
    border: 1px solid var(--line);
    border-radius: var(--round-2);
    background: var(--you-wash);
  }
  @media (max-width: 47.99rem) {
    h2.grow {
      flex-basis: 100%;
    }
    button {
      flex: auto;
    }
  }
</style>
