import type { ReactNode } from 'react';
import { operationWords } from '../../../i18n/catalogs/operations.js';
import type { Attachment } from '../../store/attached/attachment.js';
import type { Selection } from '../../store/state.js';
import { useApp, useWordsOf } from '../../ui/app-context.js';
import { MemberActs } from '../members/acts.js';
import { useData } from '../members/hooks.js';
import { operationsOn } from './operations.js';

/** Adds the buttons for capabilities to the basic ones. In a short row, the first buttons stay visible. */
export function ActsBeyond({
  on,
  children: usual,
}: {
  readonly on: Selection | null;
  readonly children: ReactNode;
}): ReactNode {
  const words = useWordsOf(operationWords);
  const { raftarium } = useApp();
  const id = on?.kind === 'node' ? on.id : null;
  const operations = useData(({ moment, watched }) =>
    operationsOn(moment, id, words).filter(
      // Only its type is imported, so that a simulated run does not load it.
      ({ command }) => (watched as Attachment | null)?.offers(command) ?? true,
    ),
  );
  if (on !== null && id === null) return usual;
  const buttons = (
    <>
      <MemberActs on={id} />
      {operations.map(({ name, command }) => (
        <button key={command.do} type="button" onClick={() => raftarium.dispatch(command)}>
          {name}
        </button>
      ))}
    </>
  );
  return (
    <>
      {on === null && buttons}
      {usual}
      {on !== null && buttons}
    </>
  );
}
