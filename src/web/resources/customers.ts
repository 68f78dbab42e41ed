// SPDX-License-Identifier: Apache-2.0
import { CustomerSchema, CustomerService, type Customer } from '$proto/customer_pb';
import { SiteService } from '$proto/site_pb';
import { client } from '../api/client';
import { nameFields } from '../forms/common';
import type { Field } from '../forms/fields';
import { teamOwnerField } from '../forms/owner';
import { crud } from '../forms/resource';
import { screen } from '../forms/screen';
import { ownerColumn } from '../shell/teams.svelte';
import { components } from './components';

// Without a status page, components are whatever names incidents use.
async function componentsField(): Promise<Field<Customer>> {
  const { sites } = await client(SiteService).listSites({});
  const common = {
    key: 'components',
    label: 'Components that they use',
    hint: 'With none, every incident affects this customer.',
  } as const;
  return sites.length ? { ...common, kind: 'reference', to: components, many: true } : { ...common, kind: 'list' };
}

export default screen<Customer>({
  schema: CustomerSchema,
  title: 'Key customers',
  about: 'An incident lists the key customers that it affects, and notifies their account owners.',
  api: crud(CustomerService, 'createCustomer', 'updateCustomer', 'deleteCustomer', 'getCustomer', 'listCustomers'),
  deleting: 'Incidents keep the record of earlier contacts.',
  columns: [
    { ...ownerColumn, label: 'Account owner', wide: false },
    { label: 'Components', cell: (customer) => customer.components.join(', ') || 'All' },
    {
      label: 'Contact',
      cell: ({ contactName, contactEmail, contactPhone }) => {
        const [text = '', ...more] = [contactName, contactEmail, contactPhone].filter(Boolean);
        return { text, note: more.join(' · ') };
      },
    },
  ],
  fields: async () => [
    ...nameFields('Alder Hotels'),
    {
      ...teamOwnerField,
      label: 'Account owner',
      hint: "Is notified when an incident affects this customer. For a team, that is the team's owner.",
    },
    await componentsField(),
    {
      kind: 'text',
      key: 'contactName',
      label: 'Contact person',
      hint: 'Watchfire never writes to them. Every user can see these details.',
    },
    { kind: 'text', key: 'contactEmail', label: 'Email address', half: true },
    { kind: 'text', key: 'contactPhone', label: 'Phone number', half: true },
    { kind: 'text', key: 'notes', label: 'Notes', placeholder: 'Contract: notify within 30 minutes' },
  ],
});
