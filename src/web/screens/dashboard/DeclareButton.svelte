<!-- Declares an incident, for the roles that may. -->
<script lang="ts">
  import Icon from '../../parts/Icon.svelte';
  import Problem from '../../parts/Problem.svelte';
  import type { Questionnaire } from '../../parts/Questions.svelte';
  import { offer } from '../../shell/actions.svelte';
  import { me } from '../../shell/who.svelte';
  import { declaration } from '../room/declare';

  const { primary = false }: { primary?: boolean } = $props();
  let ask = $state.raw<Questionnaire>();
  const declare = () => (ask = declaration());
  offer(() => [me.commands && { label: 'Declare incident', key: 'd', cli: 'incident declare TITLE', run: declare }]);
</script>

{#if me.commands}<button class={{ go: primary }} onclick={declare}><Icon name="flame" />Declare incident</button>{/if}
{#if ask}
  {#await import('../../parts/Questions.svelte') then { default: Questions }}
    <Questions {ask} onclose={() => (ask = undefined)} />
  {:catch}
    <Problem text="The form could not be loaded. Check your connection and reload." />
  {/await}
{/if}
