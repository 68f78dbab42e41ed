<!-- The checklist from an empty server to a test page. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import { PagerAction } from '$proto/alert_pb';
  import { ActorKind } from '$proto/common_pb';
  import { keep, recall } from '../api/store';
  import Icon from '../parts/Icon.svelte';
  import PageHead from '../parts/PageHead.svelte';
  import Problem from '../parts/Problem.svelte';
  import { setup } from '../shell/Reminders.svelte';
  import { teamsLoaded } from '../shell/teams.svelte';
  import { me, people } from '../shell/who.svelte';
  import { needsSetup } from './dashboard/findings';
  import Findings from './dashboard/Findings.svelte';
  import Contacts from './me/Contacts.svelte';
  import FirstService from './setup/FirstService.svelte';
  import { progress, testPage } from './setup/progress';
  import TestPage from './setup/TestPage.svelte';

  interface Step {
    title: string;
    hint: string;
    result: string; // what was set up; empty until the step is done
    link?: [label: string, href: string];
    form?: Snippet;
    optional?: boolean;
  }

  const names = (items: { name: string; displayName?: string }[] = []) =>
    items
      .slice(0, 3)
      .map(({ name, displayName }) => displayName || name)
      .join(', ') + (items.length > 3 ? ' and more' : '');
  const logged = (action: PagerAction) => !!$testPage.data?.lines.some(({ record }) => record?.action === action);

  const data = $derived($progress.data);
  const passed = $derived(
    (logged(PagerAction.SENT) || logged(PagerAction.DELIVERED)) && logged(PagerAction.ACKNOWLEDGED),
  );
  const steps: Step[] = $derived([
    {
      title: 'Connect a provider',
      hint: 'A provider delivers pages by push, SMS, phone call, email or chat. ntfy needs no account.',
      result: names(data?.providers),
      link: ['Add provider', '/providers/new?next=/setup'],
    },
    {
      title: 'Add your contact method',
      hint: 'Watchfire sends a code to verify that it can reach you.',
      result: names(data?.contacts.map(({ address }) => ({ name: address }))),
      form: contactForm,
    },
    {
      title: 'Invite your team',
      hint: 'Each person adds and tests their own contact method.',
      optional: true,
      result: names(people().filter(({ name, kind }) => name !== me.name && kind === ActorKind.USER)),
      link: ['Invite people', '/people?invite=1'],
    },
    {
      title: 'Create an on-call schedule',
      hint: 'A schedule rotates who is paged first.',
      optional: true,
      result: names(data?.schedules),
      link: ['Create schedule', '/oncall/new?next=/setup'],
    },
    {
      title: 'Create a service',
      hint: 'A service receives alerts from your monitoring.',
      result: names(data?.services),
      form: serviceForm,
    },
    {
      title: 'Send a test page',
      hint: 'Respond on your phone to finish.',
      result: passed ? 'Sent and acknowledged' : '',
      form: testForm,
    },
  ]);

  const skipped = $state(recall<string[]>('setup skipped', []));
  const finished = ({ title, result }: Step) => !!result || skipped.includes(title);
  const done = $derived(steps.filter(finished).length);
  const current = $derived(steps.findIndex((step, i) => !finished(step) || i === steps.length - 1));

  $effect(() => keep('setup skipped', skipped));
  $effect(() => {
    if (passed) setup.active = false;
  });
</script>

{#snippet contactForm()}<Contacts />{/snippet}
{#snippet serviceForm()}
  {#if data?.services.length}<div class="actions"><a class="button" href="/services">View services</a></div>
  {:else}{#await teamsLoaded then}<FirstService schedule={data?.schedules.at(0)} />{/await}{/if}
{/snippet}
{#snippet testForm()}<TestPage contacts={data?.contacts ?? []} {passed} />{/snippet}

<main class="page">
  <PageHead title="Set up Watchfire" text="Six steps to your first page.">
    {#if !passed}<a class="button plain" href="/" onclick={() => (setup.active = false)}>Finish later</a>{/if}
  </PageHead>
  <Problem text={$progress.error} />
  {#if data}
    <div class="columns">
      <section class="card" aria-label="Checklist">
        <header>
          <h2>{done} of {steps.length} steps done</h2>
          <span class="progress" aria-hidden="true">
            {#each steps as step (step.title)}<i class={{ done: finished(step) }}></i>{/each}
          </span>
        </header>
        {#each steps as step, i (step.title)}
          {#key current}
            <details class="fold step" {@attach (details) => void (details.open = i === current)}>
              <summary>
                <span class={['number', step.result ? 'ok' : i === current && 'now']}>
                  {#if step.result}<Icon name="check" />{:else}{i + 1}{/if}
                </span>
                <span class="grow"><b>{step.title}</b><small><bdi>{step.result || step.hint}</bdi></small></span>
                {#if step.result}<span class="status ok">Done</span>{:else if finished(step)}<span class="status dim">
                    Skipped
                  </span>{/if}
                <Icon name="down" class="dim" />
              </summary>
              <div class="body stack">
                {@render step.form?.()}
                {#if step.link}
                  <div class="actions">
                    <a
                      class={['button', { go: i === current }]}
                      href={step.link[1]}
                      onclick={() => (setup.active = true)}
                    >
                      {step.link[0]}
                    </a>
                    {#if step.optional && !finished(step)}<button
                        class="plain"
                        onclick={() => skipped.push(step.title)}
                      >
                        Skip for now
                      </button>{/if}
                  </div>
                {/if}
              </div>
            </details>
          {/key}
        {/each}
      </section>
      <div class="stack">
        {#if data.services.length}
          <section class="card">
            <header><h2>Next steps</h2></header>
            <ul class="list">
              {#each [['key', 'Connect your monitoring', `/integrations/new?service=${data.services[0].name}&next=/setup`], ['pulse', 'Create a probe', '/probes/new'], ['globe', 'Publish a status page', '/status-page']] as const as [icon, label, href] (icon)}
                <li>
                  <span class="tile dim"><Icon name={icon} /></span><a class="row grow" {href}>
                    <b class="grow">{label}</b><Icon name="right" class="dim" />
                  </a>
                </li>
              {/each}
            </ul>
          </section>
        {/if}
        <Findings title="Before you go live" hide={needsSetup} />
      </div>
    </div>
  {/if}
</main>

<style>
  .progress {
    display: flex;
    gap: 0.25rem;
    width: 45%;
    margin-left: auto;
  }
  .progress i {
    flex: 1;
    height: 0.375rem;
    border-radius: 1rem;
    background: var(--line);
  }
  .progress .done {
    background: var(--ok);
  }
  .step + .step {
    border-top: 1px solid var(--line);
  }
  .step > .body {
    padding: 0.25rem var(--pad) 1.25rem 3.625rem;
  }
  @media (max-width: 47.99rem) {
    .progress {
      width: 35%;
    }
    .step > .body {
      padding-left: var(--pad);
    }
    .step:not([open]) summary small {
      display: none;
    }
    .step :global(.go) {
      width: 100%;
    }
  }
</style>
