<!-- The checklist from an empty server to a test page, and then to a team that is on call. -->
<script lang="ts">
  import { untrack, type Snippet } from 'svelte';
  import { ActorKind, Role } from '$proto/common_pb';
  import { keep, recall } from '../api/store';
  import Icon from '../parts/Icon.svelte';
  import PageHead from '../parts/PageHead.svelte';
  import Problem from '../parts/Problem.svelte';
  import { resourceName } from '../shell/names.svelte';
  import { setup } from '../shell/Reminders.svelte';
  import { param, setParams } from '../shell/router.svelte';
  import { teamsLoaded } from '../shell/teams.svelte';
  import { me, people } from '../shell/who.svelte';
  import { findings, needsSetup } from './dashboard/findings';
  import Findings from './dashboard/Findings.svelte';
  import Contacts from './me/Contacts.svelte';
  import { canRingMuted } from './me/phones';
  import FirstProvider from './setup/FirstProvider.svelte';
  import FirstService from './setup/FirstService.svelte';
  import Identity from './setup/Identity.svelte';
  import Operators from './setup/Operators.svelte';
  import { progress, testPage } from './setup/progress';
  import TestPage from './setup/TestPage.svelte';
  import UseSchedule from './setup/UseSchedule.svelte';

  interface Step {
    title: string;
    hint: string;
    result: string; // what was set up; empty until the step is done
    link?: [label: string, href: string];
    form?: Snippet<[Step]>;
    optional?: boolean;
  }

  const names = (items: { name: string; displayName?: string }[] = []) =>
    items
      .slice(0, 3)
      .map(({ name, displayName }) => displayName || name)
      .join(', ') + (items.length > 3 ? ' and more' : '');

  const data = $derived($progress.data);
  const passed = $derived(!!$testPage.data?.evidence);
  const identity = $derived.by(() => {
    const { user, email, emailSuspended } = data?.account ?? {};
    return user?.displayName && email && !emailSuspended ? `${user.displayName}, ${email}` : '';
  });

  // "All admins" is the default, so the cluster does not record that choice. A test page shows that the step is past.
  let operatorsChosen = $state(recall('setup operators', false));
  const admins = $derived(names(people().filter(({ role, kind }) => role === Role.ADMIN && kind === ActorKind.USER)));
  const noOperator = $derived(!!$findings.data?.all.some(({ code }) => code === 'OWNERS_UNREACHABLE'));
  const operators = $derived.by(() => {
    if (noOperator) return '';
    if (data?.operatorPolicy) return `The escalation policy ${resourceName('policy', data.operatorPolicy)}`;
    return operatorsChosen || $testPage.data ? `All admins: ${admins}` : '';
  });

  const firstSteps: Step[] = $derived([
    {
      title: 'Add your name and email',
      hint: 'So that your team knows who invites them, and you can log in again.',
      optional: true,
      result: identity,
      form: identityForm,
    },
    {
      title: 'Choose how pages are sent',
      hint: 'A provider delivers pages by push, SMS, phone call, email or chat.',
      result: names(data?.providers),
      form: providerForm,
    },
    {
      title: 'Add your contact method',
      hint: 'Watchfire sends a code to verify that it can reach you.',
      result: names(data?.contacts.map(({ address }) => ({ name: address }))),
      form: contactForm,
    },
    {
      title: 'Create a service',
      hint: 'A service receives alerts from your monitoring.',
      result: names(data?.services),
      form: serviceForm,
    },
    {
      title: 'Send a test page',
      hint: 'A real alert goes through your service and its policy. Acknowledge it on your phone to finish.',
      result: passed ? 'The page arrived' : '',
      form: testForm,
    },
  ]);
  const laterSteps: Step[] = $derived([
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
      result: data?.policyWithoutSchedule ? '' : names(data?.schedules),
      form: scheduleForm,
      link: data?.policyWithoutSchedule
        ? undefined
        : ['Create schedule', `/oncall/new?next=${encodeURIComponent('/setup?all=1')}`],
    },
    {
      title: 'Choose who is paged about Watchfire',
      hint: 'These operators get the alerts about Watchfire itself, such as a lost server.',
      result: operators,
      form: operatorsForm,
    },
  ]);
  // Until a test page has arrived, the screen shows only what leads to that page.
  const showAll = param('all');
  let everPassed = $state(recall('setup passed', false));
  const extended: boolean = $derived(passed || everPassed || !!showAll.value);
  const steps: Step[] = $derived(extended ? [...firstSteps, ...laterSteps] : firstSteps);

  const skipped = $state(recall<string[]>('setup skipped', []));
  const finished = ({ title, result }: Step) => !!result || skipped.includes(title);
  const done = $derived(steps.filter(finished).length);
  const next = $derived(steps.findIndex((step) => !finished(step)));
  // Moving on would close a contact method's dialog.
  let held = $state<number>();
  const current: number = $derived(held ?? next);
  const hold = (open: boolean): void => void (held = open ? untrack(() => current) : undefined);

  // The result of the test stays in view until the admin begins the later steps.
  const isOpen = (step: Step, i: number): boolean =>
    i === current || (step.form === testForm && passed && (current < 0 || current === firstSteps.length));

  // The provider form returns with ?contact, and the next dialog opens without a click.
  $effect(() => {
    if (param('contact').value && steps[current]?.form === contactForm) setParams({ contact: '', add: '1' });
  });

  const nextSteps = $derived(
    data?.services.length
      ? ([
          ...(data.contacts.some(({ channel }) => canRingMuted(channel))
            ? [['mute', 'Test on your muted phone', '/me?muted=1'] as const]
            : []),
          ['key', 'Connect your monitoring', `/integrations/new?service=${data.services[0].name}&next=/setup`],
          ...(data.emailLogin
            ? []
            : [['mail', 'Add an email provider, for login links', '/providers/new?type=email&next=/setup'] as const]),
          ['pulse', 'Monitor a website or job', '/monitors'],
          ['globe', 'Publish a status page', '/status-page'],
        ] as const)
      : [],
  );

  $effect(() => keep('setup skipped', skipped));
  $effect(() => keep('setup operators', operatorsChosen));
  $effect(() => {
    if (!passed) return;
    setup.active = false;
    keep('setup passed', (everPassed = true));
  });
</script>

{#snippet skipButton(step: Step)}
  {#if step.optional && !finished(step)}
    <button type="button" class="plain" onclick={() => skipped.push(step.title)}>Skip for now</button>
  {/if}
{/snippet}
{#snippet identityForm(step: Step)}
  <Identity account={data!.account}>{#snippet skip()}{@render skipButton(step)}{/snippet}</Identity>
{/snippet}
{#snippet providerForm(step: Step)}<FirstProvider primary={!step.result} />{/snippet}
{#snippet contactForm()}<Contacts ondialog={hold} mutedTestLater={!extended} />{/snippet}
{#snippet scheduleForm(step: Step)}
  {#if data?.policyWithoutSchedule}<UseSchedule schedule={data.schedules[0]} policy={data.policyWithoutSchedule} />
    <div>{@render skipButton(step)}</div>{/if}
{/snippet}
{#snippet serviceForm()}
  {#if data?.services.length}<div class="actions"><a class="button" href="/services">View services</a></div>
  {:else}{#await teamsLoaded then}<FirstService schedule={data?.schedules.at(0)} />{/await}{/if}
{/snippet}
{#snippet operatorsForm()}
  <Operators
    saved={data!.operatorPolicy}
    suggested={data!.services.at(0)?.policy}
    {admins}
    unreachable={noOperator}
    onsaved={() => (operatorsChosen = true)}
  />
{/snippet}
{#snippet testForm()}
  {#if data?.services.length}
    {#key data.services[0].name}<TestPage service={data.services[0]} contacts={data.contacts} />{/key}
  {:else}<p class="dim">Create a service first.</p>{/if}
{/snippet}

<main class={['page', { short: !extended }]}>
  <PageHead
    title="Set up Watchfire"
    text={passed ? 'Next, bring in your team and your monitoring.' : 'Five steps to your first page.'}
  >
    <a class="button" href="/settings/import" onclick={() => (setup.active = true)}>Import from another pager</a>
    {#if !passed}<a class="button plain" href="/" onclick={() => (setup.active = false)}>Finish later</a>{/if}
  </PageHead>
  <Problem text={$progress.error} />
  {#if data}
    <div class={{ columns: extended }}>
      <section class="card" aria-label="Checklist">
        <header>
          <h2>{done} of {steps.length} steps done</h2>
          <span class="progress" aria-hidden="true">
            {#each steps as step (step.title)}<i class={{ done: finished(step) }}></i>{/each}
          </span>
        </header>
        {#each steps as step, i (step.title)}
          {#key current}
            <details class="fold step" {@attach (details) => void (details.open = untrack(() => isOpen(step, i)))}>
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
                {@render step.form?.(step)}
                {#if step.link}
                  <div class="actions">
                    <a
                      class={['button', { go: i === current }]}
                      href={step.link[1]}
                      onclick={() => (setup.active = true)}
                    >
                      {step.link[0]}
                    </a>
                    {@render skipButton(step)}
                  </div>
                {/if}
              </div>
            </details>
          {/key}
        {/each}
        {#if !extended}<footer>
            <span class="grow">Your team, schedules and monitoring come afterwards.</span><a
              class="link"
              href="/setup?all=1"
            >
              Show all steps
            </a>
          </footer>{/if}
      </section>
      {#if extended}<div class="stack">
          {#if nextSteps.length}
            <section class="card">
              <header><h2>Next steps</h2></header>
              <ul class="list">
                {#each nextSteps as [icon, label, href] (icon)}
                  <li>
                    <span class="tile dim"><Icon name={icon} /></span><a class="row grow" {href}>
                      <b class="grow">{label}</b><Icon name="right" class="dim" />
                    </a>
                  </li>
                {/each}
              </ul>
            </section>
          {/if}
          <Findings title="Problems" show="all" hide={needsSetup} />
        </div>{/if}
    </div>
  {/if}
</main>

<style>
  .short {
    max-width: 56rem;
  }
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
