import { allowsMembershipChanges } from '../../../../core/raft/capabilities.js';
import { SETTING_LIMITS } from '../../../../core/simulation/settings.js';
import { useClusterSetupWords } from './number-field.js';
import { serverIdsOf, initialVotersOfDraft, type SetupDraftProps } from './setup-draft.js';

/** The number of servers, and which of them vote at first. */
export function ServerCountAndVoterFields({ draft, onChange }: SetupDraftProps) {
  const words = useClusterSetupWords();
  const [min, max] = SETTING_LIMITS.nodes;
  const ids = serverIdsOf(draft);
  const voters = initialVotersOfDraft(draft);
  return (
    <section className="setup-servers column">
      <header className="row spread">
        <h2 className="section-title" data-field="nodes">
          {words.servers}
        </h2>
        <div className="switch" role="group" aria-label={words.servers}>
          {Array.from({ length: max - min + 1 }, (_, i) => min + i).map((nodes) => (
            <button
              key={nodes}
              type="button"
              aria-pressed={nodes === draft.nodes}
              onClick={() => onChange({ nodes })}
            >
              {nodes}
            </button>
          ))}
        </div>
      </header>
      {allowsMembershipChanges(draft.capabilities) && (
        <div className="row" role="group" aria-label={words.members}>
          <b>{words.members}</b>
          {ids.map((id) => {
            // These servers would start outside the cluster if this server were toggled.
            const outsiders = ids.filter((one) =>
              one === id ? voters.includes(one) : !voters.includes(one),
            );
            return (
              <button
                key={id}
                type="button"
                aria-pressed={voters.includes(id)}
                disabled={outsiders.length === ids.length}
                onClick={() => onChange({ outsiders })}
              >
                {id}
              </button>
            );
          })}
        </div>
      )}
    </section>
  );
}
