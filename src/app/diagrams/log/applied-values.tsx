import type { RaftServer } from '../../../core/server/raft-server.js';
import { useWords } from '../../ui/app-context.js';
import { useShownValues } from '../../ui/use-shown-values.js';

/** The contents of a server's state machine, such as "x = 5". They have no frame, so they do not look like an entry. */
export function AppliedValues({ server }: { readonly server: RaftServer }) {
  const { log } = useWords();
  const text = useShownValues(server.machine)
    .map(([key, value]) => `${key} = ${value}`)
    .join(', ');
  return (
    <div className="log-value" title={text}>
      <span className="log-label">{log.value} </span>
      {text === '' ? <small>{log.noValue}</small> : text}
    </div>
  );
}
