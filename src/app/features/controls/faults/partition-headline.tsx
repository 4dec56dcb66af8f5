import { useEffect } from 'react';
import { plannedPartitionGroupsOf } from '../../../store/state/app-state.js';
import { useApp, useAppState } from '../../../ui/app-context.js';
import { HeadlineText } from '../../../diagrams/headline/headline-text.js';
import { useFaultWords } from './words.js';

/** Explains how to choose the groups of a partition. The network only changes when the user confirms them. */
export function PartitionHeadline() {
  const words = useFaultWords().partition;
  const { raftarium } = useApp();
  const groups = useAppState((state) => plannedPartitionGroupsOf(state.tool));
  useEffect(focusFirstServer, []);
  if (groups === undefined) return null;
  const isSplit = groups.length > 1;
  return (
    <>
      <HeadlineText
        title={words.title}
        why={isSplit ? words.groups(groups) : words.oneGroup}
        isAnnounced
      />
      <div className="headline-actions">
        <button
          type="button"
          className="primary"
          disabled={!isSplit}
          data-acts
          onClick={() => {
            raftarium.setTool(null);
            raftarium.dispatch({ do: 'partition', groups });
          }}
        >
          {words.start}
        </button>
      </div>
    </>
  );
}

/** Moves the focus to the first server, if the user is using the keyboard. */
function focusFirstServer(): void {
  if (document.activeElement?.matches(':focus-visible, body') !== true) return;
  document.querySelector<SVGElement>('.node > [data-node], .server-button')?.focus();
}
