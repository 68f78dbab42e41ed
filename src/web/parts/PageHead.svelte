<!-- A screen's heading and tab title. Its children are the screen's buttons. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import Title from './Title.svelte';

  const {
    title,
    text,
    parent,
    children,
  }: { title: string; text?: string; parent?: [title: string, href: string]; children?: Snippet } = $props();
</script>

<Title text={title} />
<header class="page-head">
  <div>
    {#if parent}<nav class="crumbs" aria-label="Breadcrumb">
        <a href={parent[1]}>{parent[0]}</a><span aria-hidden="true">/</span>
      </nav>{/if}
    <h1><bdi>{title}</bdi></h1>
    {#if text}<p>{text}</p>{/if}
  </div>
  {#if children}<div class="actions">{@render children()}</div>{/if}
</header>
