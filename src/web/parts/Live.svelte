<!-- From where and how old the screen is. -->
<script lang="ts">
  import { link } from '../api/link';
  import Mark from './Mark.svelte';

  const { state, region } = $derived($link);
  const words = $derived({ live: 'Live', connecting: 'Connecting', 'no quorum': 'No quorum', offline: 'No connection' });
</script>

<span class={{ fire: state === 'no quorum' || state === 'offline' }}><Mark shape={state === 'live' ? 'full' : 'open'} />{words[state]}{#if state === 'live' && region}{' '}<span class="wide">from</span> {region}{/if}</span>
