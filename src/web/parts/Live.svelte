<!-- From where and how old the screen is. -->
<script lang="ts">
  import { link } from '../api/link';

  const { state, region, regions } = $derived($link);
  const words = $derived({ live: 'Live', connecting: 'Connecting', 'no quorum': 'No quorum', offline: 'No connection' });
</script>

<span class={{ fire: state === 'no quorum' || state === 'offline' }}><i class="dot" style:background={state === 'live' ? undefined : 'currentColor'}></i>{words[state]}{#if state === 'live' && regions > 1}{' '}<span class="wide">from {region}</span>{/if}</span>
