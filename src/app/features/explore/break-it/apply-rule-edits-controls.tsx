import { type ReactNode } from 'react';
import type { BugName } from '../../../../core/edits/bugs.js';
import { type LineEdits } from '../../../../core/edits/editable-lines.js';
import { activeBugsAt } from '../../../../core/history/corrected-rerun.js';
import type { SimulationCommand } from '../../../../core/simulation/command.js';
import { commandToAddCapabilities } from '../../../../teaching/bug-lab/add-required-capabilities.js';
import { useApp, useAppState, useNodeIds, useWords } from '../../../ui/app-context.js';
import { capitalizeName } from '../../../ui/formatting.js';
import { textDraftKey } from '../../../store/state/drafts.js';
import { usePersistedDraft } from '../../../ui/use-draft.js';
import { openRerunWithoutBug } from '../../panels/violations/rerun-without-bug.js';
import { useBugLabWords, useViolationProofWords } from '../../panels/violations/words.js';
import { SHOWN_RULES_DRAFT_KEY } from '../../../store/state/rule-draft-keys.js';
import { capabilitiesNeededByEdits } from '../../../../core/edits/edit-requirements.js';

interface Props {
  readonly edits: LineEdits;
  readonly bug: BugName | null;
  /** The buttons before these controls. */
  readonly children: ReactNode;
}

/** Changes the rules of the user's run. A known bug can also be given to a single server. */
export function ApplyRuleEditsControls({ edits, bug, children }: Props) {
  const words = useBugLabWords();
  const { raftarium } = useApp();
  const ids = useNodeIds();
  const world = useAppState((state) => state.moment.world);
  const [chosen, setNode] = usePersistedDraft(textDraftKey('rules.server'));
  const node = ids.find((id) => id === chosen) ?? null;
  const newCluster = commandToAddCapabilities(
    capabilitiesNeededByEdits(edits, world.capabilities),
    world,
  );

  function add(): void {
    raftarium.toggleSheet(null);
    const change: SimulationCommand =
      bug === null ? { do: 'edit', edits } : { do: 'mistake', mistake: bug, node };
    raftarium.dispatchAll(newCluster === null ? [change] : [newCluster, change]);
    raftarium.drafts.write(SHOWN_RULES_DRAFT_KEY, undefined);
    setNode(undefined);
  }

  return (
    <div className="run-controls row">
      {children}
      <button type="button" data-acts onClick={add}>
        {newCluster === null ? words.addToRun : words.startWithIt}
      </button>
      {bug !== null && (
        <select
          aria-label={words.where}
          value={node ?? ''}
          onChange={({ target }) => setNode(target.value)}
        >
          {[null, ...ids].map((id) => (
            <option key={id} value={id ?? ''}>
              {words.onServers(id)}
            </option>
          ))}
        </select>
      )}
      {newCluster !== null && <p className="note">{words.restarts}</p>}
    </div>
  );
}

/** The bugs and changed rules that the run has now, and ways to get rid of them. */
export function ActiveBugsAndEditsList() {
  const words = useBugLabWords();
  const { rerun } = useViolationProofWords();
  const { bugNames } = useWords();
  const { raftarium } = useApp();
  const moment = useAppState((state) => state.moment);
  const bugs = activeBugsAt(moment);
  const editCount = Object.keys(moment.world.edits).length;
  const [firstBug] = bugs;
  if (firstBug === undefined && editCount === 0) return null;

  const removeButton = (command: SimulationCommand) => (
    <button
      type="button"
      data-acts
      onClick={() => {
        raftarium.toggleSheet(null);
        raftarium.dispatch(command);
      }}
    >
      {words.removeFromRun}
    </button>
  );

  function rerunFixed(bug: BugName): void {
    raftarium.toggleSheet(null);
    void openRerunWithoutBug(raftarium, moment, rerun.branch(bugNames[bug]));
  }

  return (
    <div className="error-box stack">
      {bugs.map(({ mistake, node }) => (
        <p className="spread error-text" key={node}>
          {words.on(node, capitalizeName(bugNames[mistake]))}{' '}
          {removeButton({ do: 'mistake', mistake: null, node })}
        </p>
      ))}
      {editCount > 0 && (
        <p className="spread error-text">
          {words.edited(editCount)} {removeButton({ do: 'edit', edits: {} })}
        </p>
      )}
      {firstBug !== undefined && (
        <p className="spread error-text">
          <span className="note">{words.rerunFixedNote}</span>{' '}
          <button type="button" onClick={() => rerunFixed(firstBug.mistake)}>
            {words.rerunFixed}
          </button>
        </p>
      )}
    </div>
  );
}
