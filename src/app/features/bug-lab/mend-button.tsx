import { useMemo } from 'react';
import { cureOf, mistakesAt } from '../../../core/history/rerun.js';
import type { Violation } from '../../../core/safety/safety.js';
import { useApp, useMessages, useSlice, useWatched } from '../../ui/app-context.js';
import { mend } from './rerun-without-bug.js';
import { useProofWords } from './words.js';

/** Repeats the same commands without the bug, if that is known to help. */
export function MendButton({ violation }: { readonly violation: Violation }) {
  const words = useProofWords();
  const names = useMessages().mistakes;
  const { raftarium } = useApp();
  const watched = useWatched();
  const branch = useSlice((state) => state.branch.id);
  const broken = useMemo(
    () => raftarium.chronicle().at(branch, violation.event),
    [branch, raftarium, violation],
  );
  const cure = useMemo(
    () => (watched ? null : cureOf(raftarium.run(), broken)),
    [broken, raftarium, watched],
  );
  if (cure === null) return null;
  const [mistake] = mistakesAt(broken);
  const { branch: mended, onDisk, unedited } = words.mended;
  const isEdited = Object.keys(broken.world.edits).length > 0;
  const name =
    mistake === undefined ? (isEdited ? unedited : onDisk) : mended(names[mistake.mistake]);
  return (
    <button type="button" className="primary" onClick={() => void mend(raftarium, broken, name)}>
      {words.mend}
    </button>
  );
}
