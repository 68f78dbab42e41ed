<!-- The steps to create a Slack app from Watchfire's manifest. -->
<script lang="ts">
  import Copy from '../../parts/Copy.svelte';

  const { manifest }: { manifest: string } = $props();
  const link = $derived(
    `https://api.slack.com/apps?new_app=1&manifest_json=${encodeURIComponent(JSON.stringify(JSON.parse(manifest)))}`,
  );
</script>

<div class="body stack tight">
  <ol>
    <li>Create the app from Watchfire’s manifest.</li>
    <li>Under <b>Install App</b>, install it in your workspace, and copy the bot token.</li>
    <li>
      Under <b>Basic Information</b>, generate an app-level token with the scope
      <code data-technical>connections:write</code>.
    </li>
    <li>Paste both tokens into this form.</li>
  </ol>
  <div class="buttons">
    <a class="button" href={link} target="_blank" rel="noreferrer">Create app in Slack</a>
    <Copy text={manifest} label="Copy manifest" />
  </div>
  <details>
    <summary>Show the manifest</summary>
    <pre data-technical>{manifest}</pre>
  </details>
  <small>Every server connects to Slack, so buttons and commands need no public hostname.</small>
</div>

<style>
  ol {
    padding-left: 1.25rem;
    list-style: decimal;
  }
  li + li {
    margin-top: 0.375rem;
  }
  .buttons {
    display: flex;
    flex-wrap: wrap;
    gap: 0.5rem;
  }
  summary {
    cursor: pointer;
    text-decoration: underline;
  }
  pre {
    margin-top: 0.5rem;
    white-space: pre-wrap;
    overflow-wrap: anywhere;
  }
</style>
