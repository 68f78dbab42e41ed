// SPDX-License-Identifier: Apache-2.0
// call.mjs HOST KEY METHOD ARGUMENTS: calls the unmodified SDK's alertV2 and prints what its callback gets.
import process from 'node:process';
import opsgenie from 'opsgenie-sdk';

const [host, key, method, args] = process.argv.slice(2);
opsgenie.configure({ host, api_key: key });
opsgenie.alertV2[method](...JSON.parse(args), (error, result) => {
  process.stdout.write(JSON.stringify({ error, result }));
});
