// JSDoc types of the control API's responses. /v1/openapi.json describes every field.

/**
 * @typedef {object} NodeInfo
 * @property {string} name
 * @property {string | null} id
 * @property {'redis' | 'sentinel' | 'proxy'} type
 * @property {string} address
 * @property {'running' | 'paused' | 'down'} state
 * @property {'master' | 'replica' | null} role
 * @property {string | null} master
 * @property {boolean | null} linkUp
 * @property {number | null} shard
 * @property {number | null} epoch
 * @property {number | null} offset
 * @property {number | null} lagBytes
 * @property {number | null} keys
 * @property {[number, number][] | null} slots
 * @property {{slot: number, to: string}[] | null} migrating
 * @property {boolean | null} clusterOk
 * @property {string[] | null} suspects
 * @property {string[] | null} seesFailed
 * @property {Record<string, string> | null} monitored a sentinel's master for each master name
 * @property {string | null} version
 */

/** @typedef {{now: string, timeMs: number, frozen: boolean, speed: number}} Clock */
/** @typedef {{id: number, timeMs: number, description: string, java: string, cli: string}} Action */
/** @typedef {'bus' | 'replication' | 'client'} Plane */
/** @typedef {{from: string, to: string, plane: Plane, messages: number, blocked: number}} Link */

/**
 * @typedef {object} Fault
 * @property {number} id
 * @property {string} kind
 * @property {string} description
 * @property {string[]} a
 * @property {string[]} b
 * @property {Plane[]} planes empty unless the fault affects traffic
 * @property {boolean} oneWay
 * @property {number} sinceMs
 * @property {'blocks' | 'degrades' | 'none'} linkEffect added by the store, from the table of fault kinds
 */

/** @typedef {{name: string, summary: string, target: string, parameters: FaultParameter[]}} FaultKind */

/**
 * @typedef {object} FaultParameter
 * @property {string} name
 * @property {string} [group] the object of the request that holds the field
 * @property {'selector' | 'duration' | 'integer' | 'number' | 'boolean' | 'text' | 'choice'} type
 * @property {boolean} list
 * @property {boolean} positional
 * @property {boolean} required
 * @property {string} [default]
 * @property {string[]} choices
 * @property {string} range
 * @property {string} description
 */

/**
 * @typedef {object} Client
 * @property {string} name
 * @property {boolean} view whether faults can target the client
 * @property {'view' | 'deleted' | 'commands' | 'direct'} origin
 * @property {string | null} placedWith
 * @property {number} acknowledged
 * @property {number} refused
 * @property {number} unknown
 * @property {number} lost
 * @property {boolean} writing
 */

/**
 * @typedef {object} LostWrite
 * @property {string} request
 * @property {string | null} key
 * @property {string | null} client
 * @property {string} node
 * @property {string} cause
 * @property {string} reason
 * @property {number} acknowledgedAtMs
 * @property {number} discardedAtMs
 * @property {boolean} permitted true if Redis' guarantees permit the loss
 * @property {string} explanation
 */

/**
 * @typedef {object} State The response of GET /v1/state.
 * @property {string} name
 * @property {'cluster' | 'sentinel' | 'standalone'} kind
 * @property {string} version
 * @property {string[]} addresses
 * @property {boolean | null} clusterOk
 * @property {boolean | null} converged
 * @property {Clock} clock
 * @property {NodeInfo[]} nodes
 * @property {string[]} masterNames
 * @property {Fault[]} faults
 * @property {Client[]} clients
 * @property {Link[]} links
 * @property {boolean} recording false if requests are not recorded, which leaves the clients' counts at 0
 * @property {number} lostWrites
 * @property {number} cursor
 * @property {number} actions
 * @property {number} generation
 */

export {};
