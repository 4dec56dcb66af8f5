/** Texts about a server that crashes because of a bug or an edited rule. */
export const enPanicHeadlines = {
  'panics-on-empty-log': '{node} crashed: it tried to read entry {index}, but its log was empty.',
  'panics-past-end':
    '{node} crashed: it tried to read entry {index}, but its log ended at index {lastLogIndex}.',
  'panics-past-new-end':
    '{node} crashed: it tried to read entry {index}, but that step would have left its last index at {lastLogIndex}.',
  'panics-in-snapshot':
    '{node} crashed: it tried to read entry {index}, which its snapshot had replaced.',
  'panics-on-bad-index':
    '{node} crashed: it tried to read entry {index}, but entries are numbered 1, 2, 3 and so on.',
  'panics-outside-request':
    '{node} crashed: it tried to read new entry {index}, which was not in the request.',
  'panics-on-no-op': '{node} crashed: it tried to execute entry {index}, which has no command.',
} as const;
