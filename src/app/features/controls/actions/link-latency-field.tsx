import { useId, useState } from 'react';
import type { NodeId } from '../../../../core/raft/node.js';
import { SETTING_LIMITS } from '../../../../core/simulation/settings.js';
import { latencyOf, type World } from '../../../../core/simulation/world.js';
import { formatMsRange } from '../../../../i18n/format-ms.js';
import { useApp, useWords } from '../../../ui/app-context.js';
import type { Markup } from '../../../ui/jsx/jsx-runtime.js';
import { MsInput } from '../../../ui/ms-input.js';
import { useFaultWords } from '../faults/words.js';

interface Props {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly onDone: () => void;
}

/** Sets the latency of both directions of a link with one number. */
export function LinkLatencyField({ from, to, onDone }: Props): Markup {
  const { raftarium } = useApp();
  const { invalidMs } = useWords();
  const { menu } = useFaultWords();
  const [isValid, setValid] = useState(true);
  const errorId = useId();
  return (
    <div className="wide link-latency">
      <label className="line">
        {menu.latency}
        <MsInput
          aria-describedby={isValid ? undefined : errorId}
          textAt={({ moment }) => formatLatency(moment.world, from, to)}
          limits={SETTING_LIMITS.latency}
          onValidityChange={setValid}
          onCommit={(ms) => {
            raftarium.dispatch({ do: 'set-latency', from, to, ms });
            onDone();
          }}
        />
        <span translate="no">ms</span>
      </label>
      {!isValid && (
        <p id={errorId} role="alert" className="error-text">
          {invalidMs(...SETTING_LIMITS.latency)}
        </p>
      )}
    </div>
  );
}

/** Formats the range that covers the latencies of both directions. */
function formatLatency(world: World, from: NodeId, to: NodeId): string {
  const bounds = [...latencyOf(world, from, to), ...latencyOf(world, to, from)];
  return formatMsRange([Math.min(...bounds), Math.max(...bounds)]);
}
