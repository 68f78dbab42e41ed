<!-- The encryption key and the certificate authority. For admins. -->
<script lang="ts">
  import PageHead from '../../parts/PageHead.svelte';
  import Authority from './Authority.svelte';
  import EncryptionKey from './EncryptionKey.svelte';
</script>

<main class="page">
  <PageHead
    title="Keys and CA"
    text="After you remove a server, rotate the encryption key and then the CA. No server restarts."
  />
  <EncryptionKey />
  <Authority />
</main>
