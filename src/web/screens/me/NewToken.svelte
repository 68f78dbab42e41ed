<!-- Creates an API token. Without a lifetime the server chooses one that the session allows. -->
<script lang="ts">
  import { AccessService, CreateTokenRequestSchema } from '$proto/access_pb';
  import { Role } from '$proto/common_pb';
  import { client } from '../../api/client';
  import { DAY, span, wire } from '../../api/time';
  import { Form } from '../../forms/form.svelte';
  import FormDialog from '../people/FormDialog.svelte';

  const { owner, onclose }: { owner: string; onclose: (secret: string, assistant: boolean) => void } = $props();
  let secret = '';
  let assistant = false;
  const form = new Form({
    schema: CreateTokenRequestSchema,
    draft: 'token',
    initial: { name: 'API token' },
    fields: [
      { kind: 'text', key: 'name', label: 'Name', required: true, hint: 'Say what uses the token.' },
      {
        kind: 'number',
        key: 'expiresIn',
        label: 'Expires in',
        unit: 'days',
        placeholder: '90',
        min: 1,
        max: 3650,
        get: ({ expiresIn }) => span(expiresIn) / DAY,
        set: (request, days: number) => Object.assign(request, { expiresIn: days ? wire(days * DAY) : undefined }),
      },
      {
        kind: 'choice',
        key: 'scopes',
        label: 'Used by',
        choices: [
          { value: 'api', label: 'A script', hint: 'Can use the whole API.' },
          { value: 'mcp:read', label: 'An AI assistant that reads', hint: 'Alerts, incidents, on-call and reports.' },
          {
            value: 'mcp:write',
            label: 'An AI assistant that also writes',
            hint: 'Adds notes, drafts sitreps and acknowledges alerts. Needs the access level Responder.',
          },
        ],
        get: ({ scopes }) => scopes[0] ?? 'api',
        set: (request, use: string) =>
          Object.assign(request, use === 'api' ? { scopes: [] } : { scopes: [use], role: Role.UNSPECIFIED }),
      },
      {
        kind: 'toggle',
        key: 'role',
        label: 'Read-only',
        when: ({ scopes }) => !scopes.length,
        set: (request, on: boolean) => (request.role = on ? Role.VIEWER : Role.UNSPECIFIED),
      },
    ],
    async save(request) {
      ({ secret } = await client(AccessService).createToken({ ...request, owner }));
      assistant = request.scopes.length > 0;
    },
  });
</script>

<FormDialog {form} title="Create an API token" verb="Create token" onclose={() => onclose(secret, assistant)} />
