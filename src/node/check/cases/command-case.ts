import { UndecidedCaseError, UnobservableRuleError } from './case-errors.js';
import type { Case } from './case.js';
import { deliverOnlyTo } from './commit-cases.js';
import { repairs } from './expectations.js';
import { lastIndexOf, type SentAppendEntries } from './node-link.js';

const COMMAND_COUNT = 3;

/** The judge of messages compares commands in every case. This one adds the clients' commands, and says if none can be compared. */
export const COMMAND_CASE: Case = {
  name: 'keeps-commands',
  stage: 'leader',
  title: 'Keeps each command unchanged',
  rule: 'Leaders 2 and 3; §5.3',
  servers: 3,
  needs: ['heartbeats'],
  options: ['--submit'],
  dependsOnTiming: true,
  async play(node) {
    // S2 gets the commands one by one, and S3 then gets them together.
    const term = await node.lead(deliverOnlyTo('S2'));
    let index = lastIndexOf(node.sent.appends(term)[0] as SentAppendEntries);
    for (let i = 0; i < COMMAND_COUNT; i++) index = lastIndexOf(await node.submit(term, index));
    if (node.traits.commands === 'missing')
      throw new UndecidedCaseError(
        'Your node’s entries have no command, so commands were not compared. Either it loses them, as Go does with a lower-case field name, or its --submit route does not read the field "command".',
      );
    if (node.traits.commands === 'hidden')
      throw new UnobservableRuleError(
        'Commands were not compared, because the checker cannot find or replace the submitted text in your node’s entries.',
      );
    const findUnsent = () => {
      const entries = node.sent.appends(term).flatMap(({ request }) => request.entries);
      return node.submitted.find((command) => entries.every((entry) => entry.command !== command));
    };
    node.expect(
      await node.reaches(term, 'S2', () => findUnsent() === undefined),
      `Your node got ${COMMAND_COUNT} commands as leader, but none of its entries has "${findUnsent()}".`,
      'A leader appends each command to its log as it got it.',
    );
    node.sent.actionFor = () => 'deliver';
    await repairs(node, term, 'S3', index);
  },
};
