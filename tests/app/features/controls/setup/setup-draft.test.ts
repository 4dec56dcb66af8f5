import { describe, expect, it } from 'vitest';
import { chooseRaftVariant } from '../../../../../src/app/features/controls/capabilities/raft-variants.js';
import { describeSetupDraft } from '../../../../../src/app/features/controls/setup/describe-setup-draft.js';
import {
  setupDraftOf,
  runOriginOfDraft,
  settingsToApply,
  toleratedFailures,
  initialVotersOfDraft,
  type SetupDraft,
} from '../../../../../src/app/features/controls/setup/setup-draft.js';
import { createRaftarium } from '../../../../../src/app/store/store.js';
import { ETCD_CAPABILITIES } from '../../../../../src/core/raft/capabilities.js';
import { createWorld, findLeader } from '../../../../../src/core/simulation/world.js';
import { enCapabilities } from '../../../../../src/i18n/en/capabilities.js';
import { enClusterSetup } from '../../../../../src/i18n/en/cluster-setup.js';
import { returningVisitorPreferences } from '../../../../support/preferences.js';

const before = setupDraftOf(createWorld({ seed: 1 }));
const draft = (changes: Partial<SetupDraft>): SetupDraft => ({ ...before, ...changes });
const withOutsiders = draft({ nodes: 5, capabilities: ETCD_CAPABILITIES, outsiders: ['S4', 'S5'] });

function electsLeader(setup: SetupDraft, crashes: number): boolean {
  const raftarium = createRaftarium(runOriginOfDraft(setup), returningVisitorPreferences);
  for (const node of initialVotersOfDraft(setup).slice(0, crashes))
    raftarium.dispatch({ do: 'kill', node });
  raftarium.seekBy(3000);
  return findLeader(raftarium.playhead().moment.world) != null;
}

it.each([
  [1, { entriesPerRequest: 1 }],
  [100, null],
])(
  'applies %i entries per request only if it differs from the default',
  (entriesPerRequest, changes) => {
    const settings = { ...before.settings, entriesPerRequest };
    expect(settingsToApply(before, draft({ settings }))).toEqual(changes);
  },
);

it.each([
  ['etcd', [150, 300], 100, [1000, 2000], 100],
  ['etcd', [400, 800], 50, [1000, 2000], 100],
  ['figure-2', [1000, 2000], 100, [150, 300], 100],
  ['minimal', [1000, 2000], 100, [150, 300], 100],
  ['figure-2', [400, 800], 50, [400, 800], 50],
  ['minimal', [1000, 2000], 50, [1000, 2000], 50],
] as const)(
  'The preset %s turns timeouts of %j ms and heartbeats of %i ms into %j and %i, and keeps the network',
  (name, electionTimeout, heartbeatInterval, ...expected) => {
    const network = { latency: [5, 9], loss: 0.1 } as const;
    expect(
      chooseRaftVariant(name, { ...network, electionTimeout, heartbeatInterval }).settings,
    ).toEqual({
      ...network,
      electionTimeout: expected[0],
      heartbeatInterval: expected[1],
    });
  },
);

describe('The headline of Setup', () => {
  it.each([...[1, 2, 3, 4, 5, 6, 7, 8, 9].map((nodes) => draft({ nodes })), withOutsiders])(
    'names the most failures after which $nodes servers still elect a leader',
    { tags: 'slow' },
    (setup) => {
      const failures = toleratedFailures(setup);
      expect([electsLeader(setup, failures), electsLeader(setup, failures + 1)]).toEqual([
        true,
        false,
      ]);
    },
  );

  it.each([
    [
      draft({ nodes: 5, capabilities: ['pre-vote'] }),
      'Five servers, with pre-vote. Any two of them may fail.',
    ],
    [draft({ nodes: 2 }), 'Two servers, with the rules of Figure 2. A majority needs both.'],
    [withOutsiders, 'Five servers, as etcd runs Raft. Any one of the three voters may fail.'],
    [
      draft({ preset: 'memory-only' }),
      'Three servers with no disk. Restarts can lose committed entries.',
    ],
  ])('describes draft %#', (setup, headline) => {
    expect(describeSetupDraft(setup, enClusterSetup, enCapabilities)).toBe(headline);
  });
});

it('Servers can start as non-members only if the cluster has a member and can add more', () => {
  expect(runOriginOfDraft(withOutsiders).members).toEqual(['S1', 'S2', 'S3']);
  expect(setupDraftOf(createWorld(runOriginOfDraft(withOutsiders)))).toEqual(withOutsiders);
  expect(runOriginOfDraft({ ...withOutsiders, capabilities: [] })).not.toHaveProperty('members');
  expect(runOriginOfDraft({ ...withOutsiders, nodes: 1, outsiders: ['S1'] })).not.toHaveProperty(
    'members',
  );
});

it('Changed settings apply to the running cluster only if nothing else differs', () => {
  const settings = { ...before.settings, loss: 0.2, latency: [10, 25] } as const;
  expect(settingsToApply(before, before)).toBeNull();
  expect(settingsToApply(before, draft({ settings }))).toEqual({ loss: 0.2 });
  const others: Partial<SetupDraft>[] = [
    { nodes: 4 },
    { seed: 2 },
    { preset: 'memory-only' },
    { capabilities: ['no-op'] },
  ];
  for (const other of others)
    expect(settingsToApply(before, draft({ settings, ...other }))).toBeNull();
});
