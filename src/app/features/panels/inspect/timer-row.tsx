import { useCallback, useId, useState } from 'react';
import type { NodeId } from '../../../../core/raft/node.js';
import { SETTING_LIMITS } from '../../../../core/simulation/settings.js';
import { nodeInspectorWords } from '../../../../i18n/catalogs/node-inspector.js';
import {
  useApp,
  useAppState,
  useLocalizedCatalog,
  useNodeIds,
  useWords,
} from '../../../ui/app-context.js';
import type { Markup } from '../../../ui/jsx/jsx-runtime.js';
import { MsInput } from '../../../ui/ms-input.js';
import { PlayheadText } from '../../../ui/playhead-text.js';
import { canSetTimer } from '../../controls/timers/can-set-timer.js';
import { electionTimerText } from './election-timer-text.js';
import { isAtMoment, momentIdOf, type MomentId } from '../../../store/state/moment-id.js';

/** The table row with the time left on every server's election timer. A timer that can be set is a field. */
export function TimerRow(): Markup {
  const { raftarium } = useApp();
  const { table } = useLocalizedCatalog(nodeInspectorWords);
  const { invalidMs } = useWords();
  const ids = useNodeIds();
  const errorId = useId();
  // An error is shown only until the run moves on.
  const [error, setError] = useState<{ readonly id: NodeId; readonly at: MomentId } | null>(null);
  const invalidId = useAppState((state) =>
    error && isAtMoment(state, error.at) ? error.id : null,
  );
  return (
    <tbody className="timer-row">
      <tr>
        <th scope="row" colSpan={2}>
          {table.timer}
        </th>
        {ids.map((id) => (
          <TimerCell
            key={id}
            id={id}
            errorId={id === invalidId ? errorId : undefined}
            onValidityChange={(isValid) =>
              setError(isValid ? null : { id, at: momentIdOf(raftarium.store.getState()) })
            }
          />
        ))}
      </tr>
      {invalidId !== null && (
        <tr>
          <td colSpan={ids.length + 2}>
            <p id={errorId} role="alert" className="error-text">
              {invalidMs(...SETTING_LIMITS.timeLeft)}
            </p>
          </td>
        </tr>
      )}
    </tbody>
  );
}

interface CellProps {
  readonly id: NodeId;
  readonly errorId: string | undefined;
  readonly onValidityChange: (isValid: boolean) => void;
}

function TimerCell({ id, errorId, onValidityChange }: CellProps): Markup {
  const { raftarium } = useApp();
  const { table } = useLocalizedCatalog(nodeInspectorWords);
  const viewer = useAppState(({ viewpoint }) => viewpoint?.node);
  const isEditable = useAppState((state) => canSetTimer(state, id)) && viewer === undefined;
  const text = useCallback(
    (time: number): string =>
      electionTimerText(raftarium.visiblePlayhead().moment.world, id, time, viewer),
    [raftarium, id, viewer],
  );
  return (
    <td>
      {isEditable ? (
        <MsInput
          aria-label={table.timerOf(id)}
          aria-describedby={errorId}
          textAt={({ time }) => text(time)}
          limits={SETTING_LIMITS.timeLeft}
          onFocus={() => {
            if (raftarium.store.getState().playing) raftarium.pause();
          }}
          onValidityChange={onValidityChange}
          onCommit={(ms) => raftarium.dispatch({ do: 'set-timer', node: id, ms })}
        />
      ) : (
        <div translate="no">
          <PlayheadText text={text} />
        </div>
      )}
    </td>
  );
}
