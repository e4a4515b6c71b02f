# The HTTP API of nas node and nas web. Tests compare it with the answers of a server.
openapi: 3.1.0
info:
  title: actor-nas
  version: "1"
  description: >-
    Searches for neural network architectures. nas web answers only the requests in /api/, a core node of a cluster
    all requests, and a worker node only /metrics, /alive and /ready. Keys are only ever added. A number
    that is unknown or infinite is null. Times are in seconds, entropies in nats per cell.
  license: {name: Apache-2.0, identifier: Apache-2.0}
servers:
  - url: http://127.0.0.1:8558
    description: a node on this machine
  - url: http://127.0.0.1:8700
    description: nas web
security: [{token: []}]
paths:
  /status:
    get:
      summary: The cluster, its searches and the workers of one of them
      parameters:
        - name: run
          in: query
          schema: {type: string}
          description: the search to show in full; if missing, the one whose turn comes first
      responses:
        "200": {description: OK, content: {application/json: {schema: {$ref: "#/components/schemas/Status"}}}}
        "503": {$ref: "#/components/responses/Message"}
  /search:
    post:
      summary: Submit a search
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [config]
              properties:
                run: {type: string, description: name of the run; empty for one with date and time}
                config: {type: string, description: configuration of the search in HOCON}
                priority: {type: integer, default: 0, description: the searches with the highest one run first}
                weight: {type: integer, minimum: 1, default: 1, description: workers are divided in the ratio of the weights}
      parameters:
        - name: Idempotency-Key
          in: header
          schema: {type: string}
          description: >-
            any unique text. If the node still reads the search's text after 25 s, it answers 202. Repeat the request with
            the same key to wait for the result. Resuming and amending take this header too
      responses: {"200": {$ref: "#/components/responses/Message"}, "202": {$ref: "#/components/responses/Message"}, "409": {$ref: "#/components/responses/Message"}}
  /search/pause:
    post:
      summary: Lease no more tasks
      requestBody:
        content:
          application/json: {schema: {type: object, properties: {run: {$ref: "#/components/schemas/SearchName"}}}}
      responses: {"200": {$ref: "#/components/responses/Message"}, "409": {$ref: "#/components/responses/Message"}}
  /search/resume:
    post:
      summary: Continue a paused search, or a stopped or failed search that the body names
      requestBody:
        content:
          application/json: {schema: {type: object, properties: {run: {$ref: "#/components/schemas/SearchName"}}}}
      responses: {"200": {$ref: "#/components/responses/Message"}, "409": {$ref: "#/components/responses/Message"}}
  /search/amend:
    post:
      summary: Continue a stopped, failed or finished search with other settings
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [run]
              properties:
                run: {$ref: "#/components/schemas/SearchName"}
                config: {type: string, description: "HOCON with the changes, like the file of nas resume --config"}
                overrides: {type: string, description: "HOCON that overrides config, like the other options of nas resume"}
      responses: {"200": {$ref: "#/components/responses/Message"}, "409": {$ref: "#/components/responses/Message"}}
  /search/stop:
    post:
      summary: End a search and save its results so far
      requestBody:
        content:
          application/json: {schema: {type: object, properties: {run: {$ref: "#/components/schemas/SearchName"}}}}
      responses: {"200": {$ref: "#/components/responses/Message"}, "409": {$ref: "#/components/responses/Message"}}
  /search/remove:
    post:
      summary: Delete an ended search with all its files, also on the worker nodes
      requestBody:
        required: true
        content:
          application/json: {schema: {type: object, required: [run], properties: {run: {type: string}}}}
      responses: {"200": {$ref: "#/components/responses/Message"}, "409": {$ref: "#/components/responses/Message"}}
  /code:
    post:
      summary: Send a snapshot of code, text or data to a core node
      description: >-
        The message is the start of the body's SHA-256. It is the value for nas.facts.code or nas.facts.data in a search that is
        submitted or amended within an hour. The files may have 4 GiB together, and those of code 50 MiB. An entry with the
        comment "executable" gets that permission. A request without a body asks for room, and gets 400 if there is enough.
      parameters:
        - {name: bytes, in: query, schema: {type: integer}, description: The size of the files. The status is 409 if the node cannot take them.}
        - {name: path, in: query, schema: {type: string}, description: "If the node has this file, it answers with an empty message in place of that 409."}
      requestBody:
        content:
          application/zip: {}
      responses:
        "200": {$ref: "#/components/responses/Message"}
        "400": {$ref: "#/components/responses/Message"}
        "409": {$ref: "#/components/responses/Message"}
  /search/priority:
    post:
      summary: Change the priority of a search
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [priority]
              properties: {run: {$ref: "#/components/schemas/SearchName"}, priority: {type: integer}}
      responses: {"200": {$ref: "#/components/responses/Message"}, "409": {$ref: "#/components/responses/Message"}}
  /search/weight:
    post:
      summary: Change the weight of a search
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [weight]
              properties: {run: {$ref: "#/components/schemas/SearchName"}, weight: {type: integer, minimum: 1}}
      responses: {"200": {$ref: "#/components/responses/Message"}, "409": {$ref: "#/components/responses/Message"}}
  /nodes/{node}/drain:
    post:
      summary: Let a worker node finish its leases and leave
      parameters: [{name: node, in: path, required: true, schema: {type: string}, description: name or address}]
      responses: {"200": {$ref: "#/components/responses/Message"}, "409": {$ref: "#/components/responses/Message"}}
  /metrics:
    get:
      summary: Metrics for Prometheus
      security: []
      responses: {"200": {description: OK, content: {text/plain: {}}}}
  /alive:
    get:
      summary: Answers while the process works
      security: []
      responses: {"200": {description: OK}}
  /cluster/members:
    get:
      summary: The members of the cluster, in the format of Akka Management
      responses: {"200": {description: OK}}
  /ready:
    get:
      summary: Whether the node is a member of the cluster, and the disk of its runs answers
      security: []
      responses: {"200": {description: OK}, "503": {$ref: "#/components/responses/Message"}}
  /api/place:
    get:
      summary: What this server shows
      responses:
        "200":
          description: OK
          content:
            application/json:
              schema:
                type: object
                unevaluatedProperties: false
                required: [folder, version, cluster]
                properties:
                  folder: {type: string, description: folder of the runs}
                  version: {type: string, description: version and commit of the program}
                  cluster: {type: boolean, description: whether a core node answers}
  /api/runs:
    get:
      summary: All runs, the latest first
      parameters:
        - name: run
          in: query
          description: only these runs, in this order; a name that no run has is left out
          schema: {type: array, items: {type: string}}
      responses:
        "200":
          description: OK
          content:
            application/json:
              schema:
                type: object
                unevaluatedProperties: false
                required: [runs, terms]
                properties:
                  runs:
                    type: array
                    items: {$ref: "#/components/schemas/RunSummary", unevaluatedProperties: false}
                  terms:
                    type: array
                    description: for each objective, those of the first run that has it
                    items: {$ref: "#/components/schemas/Terms", unevaluatedProperties: false}
  /api/run:
    get:
      summary: One run
      parameters: [{$ref: "#/components/parameters/run"}]
      responses:
        "200": {description: OK, content: {application/json: {schema: {$ref: "#/components/schemas/Run"}}}}
        "404": {$ref: "#/components/responses/Message"}
        "422": {$ref: "#/components/responses/Message"}
  /api/cells:
    get:
      summary: Rows of history.jsonl
      parameters:
        - {$ref: "#/components/parameters/run"}
        - {name: stage, in: query, schema: {enum: [controller, derivation, retraining, finals]}}
        - {name: epoch_from, in: query, schema: {type: integer}}
        - {name: epoch_to, in: query, schema: {type: integer}}
        - {name: value_from, in: query, schema: {type: number}, description: of the run's objective}
        - {name: value_to, in: query, schema: {type: number}}
        - {name: perplexity_from, in: query, schema: {type: number}}
        - {name: perplexity_to, in: query, schema: {type: number}}
        - {name: reward_from, in: query, schema: {type: number}}
        - {name: reward_to, in: query, schema: {type: number}}
        - name: choice
          in: query
          description: "number of a decision, a colon and that of a choice, or of a bin of a range: 3:1"
          schema: {type: array, items: {type: string}}
        - {name: state, in: query, schema: {enum: [complete, infeasible, stopped, failed, front]}}
        - name: range
          in: query
          description: "two bounds, which may be empty, and a column as in sort, except line and rank: 0.1:0.5:decision:0"
          schema: {type: array, items: {type: string}}
        - name: sort
          in: query
          description: rank begins with the run's best architecture; value, perplexity and reward sort single rows by value
          schema:
            default: line
            anyOf:
              - enum: [line, epoch, perplexity, reward, value, entropy, rank, seconds]
              - {type: string, pattern: "^(number:.+|decision:[0-9]+)$"}
        - {name: order, in: query, schema: {enum: [asc, desc], default: asc}}
        - {name: offset, in: query, schema: {type: integer, default: 0}}
        - {name: limit, in: query, schema: {type: integer, default: 100, maximum: 1000}}
      responses:
        "200":
          description: OK
          content:
            application/json:
              schema:
                type: object
                unevaluatedProperties: false
                required: [total, recorded, cells]
                properties:
                  total: {type: integer, description: number of selected rows}
                  recorded: {type: integer, description: number of all rows}
                  cells: {type: array, items: {$ref: "#/components/schemas/Evaluation"}}
        "400": {$ref: "#/components/responses/Message"}
  /api/cell:
    get:
      summary: An architecture and all its evaluations
      parameters:
        - {$ref: "#/components/parameters/run"}
        - {name: decisions, in: query, schema: {type: string}, description: "such as 1,0,3; required without line"}
        - {name: line, in: query, schema: {type: integer}, description: a line of history.jsonl with the architecture}
      responses:
        "200":
          description: OK
          content:
            application/json:
              schema:
                type: object
                unevaluatedProperties: false
                required: [decisions, names, choices, measurements]
                properties:
                  nodes: {type: integer, description: "like node, activations and parents, only for cells"}
                  node: {enum: [highway, plain], description: what a node computes}
                  output: {enum: [leaves, all], description: the nodes whose mean is the output}
                  activations: {type: array, items: {type: string}}
                  notation: {type: string, description: the architecture in one line}
                  parts: {type: object, description: "only in a search with parts: lstm, gate, and the window of copying or 0; in the recipe one-stage also the matches of the lookup"}
                  parents: {type: array, items: {type: integer}, description: the nodes that nodes 1 to N-1 read}
                  decisions: {$ref: "#/components/schemas/Decisions"}
                  names: {type: array, items: {type: string}, description: "names of the decisions: act_0, prev_1, ..."}
                  choices: {$ref: "#/components/schemas/Choices"}
                  measurements: {type: array, items: {$ref: "#/components/schemas/Evaluation"}}
        "400": {$ref: "#/components/responses/Message"}
  /api/trials:
    get:
      summary: The trials that can be compared, the best value so far and the Pareto front
      parameters: [{$ref: "#/components/parameters/run"}, {$ref: "#/components/parameters/objective"}]
      responses:
        "200":
          description: OK
          content:
            application/json:
              schema:
                type: object
                unevaluatedProperties: false
                required: [candidates, trials, front, best]
                properties:
                  candidates: {type: boolean, description: whether the trials are the final candidates}
                  trials:
                    type: array
                    description: all of a program; with shared weights, the final candidates or else the latest epoch
                    items:
                      type: object
                      additionalProperties: false
                      required: [line, step, state, ended, values, choices]
                      properties:
                        line: {type: integer}
                        step: {type: integer}
                        state: {$ref: "#/components/schemas/TrialState"}
                        ended: {type: [integer, "null"], description: milliseconds since 1970}
                        values:
                          type: array
                          description: of each of the objectives; repeats have their mean
                          items: {$ref: "#/components/schemas/Number"}
                        choices:
                          type: array
                          description: the value in a range or the number of a listed choice; null if inactive
                          items: {$ref: "#/components/schemas/Number"}
                  front: {type: array, items: {type: integer}, description: lines; empty with one objective}
                  best:
                    type: array
                    description: each change of the best complete value that meets the constraints
                    items:
                      type: object
                      additionalProperties: false
                      required: [line, value]
                      properties:
                        line: {type: integer}
                        value: {$ref: "#/components/schemas/Number"}
        "400": {$ref: "#/components/responses/Message"}
        "404": {$ref: "#/components/responses/Message"}
  /api/importance:
    get:
      summary: How much each decision matters for an objective
      parameters: [{$ref: "#/components/parameters/run"}, {$ref: "#/components/parameters/objective"}]
      responses:
        "200":
          description: OK
          content:
            application/json:
              schema:
                type: object
                unevaluatedProperties: false
                required: [importance]
                properties:
                  importance:
                    type: array
                    description: the largest first; empty if the trials do not show it
                    items:
                      type: object
                      additionalProperties: false
                      required: [decision, share]
                      properties:
                        decision: {type: integer}
                        share: {type: number, description: all add up to 1}
        "400": {$ref: "#/components/responses/Message"}
        "404": {$ref: "#/components/responses/Message"}
  /api/curves:
    get:
      summary: The learning curve of a trial, and of up to 60 others
      parameters: [{$ref: "#/components/parameters/run"}, {$ref: "#/components/parameters/line"}]
      responses:
        "200":
          description: OK
          content:
            application/json:
              schema:
                type: object
                unevaluatedProperties: false
                required: [line, total, curves]
                properties:
                  line: {type: integer}
                  total: {type: integer, description: number of trials with a curve}
                  curves:
                    type: array
                    description: each point is a step and a value of the first of the objectives
                    items:
                      type: object
                      additionalProperties: false
                      required: [line, step, state, points]
                      properties:
                        line: {type: integer}
                        step: {type: integer}
                        state: {$ref: "#/components/schemas/TrialState"}
                        points: {type: array, items: {type: array, items: {$ref: "#/components/schemas/Number"}}}
        "400": {$ref: "#/components/responses/Message"}
        "404": {$ref: "#/components/responses/Message"}
  /api/output:
    get:
      summary: The last 64 KiB of a trial's stdout and stderr
      description: For a user's supernet, the files are those of the four newest workers, whatever the line.
      parameters: [{$ref: "#/components/parameters/run"}, {$ref: "#/components/parameters/line"}]
      responses:
        "200":
          description: OK
          content:
            application/json:
              schema:
                type: object
                unevaluatedProperties: false
                required: [files, message]
                properties:
                  message: {type: string, description: why there are no files; else empty}
                  files:
                    type: array
                    description: links are not followed
                    items:
                      type: object
                      additionalProperties: false
                      required: [path, omitted, text]
                      properties:
                        path: {type: string, description: in the run's folder}
                        omitted: {type: integer, description: bytes before the text}
                        text: {type: string, description: without colour codes}
        "400": {$ref: "#/components/responses/Message"}
        "404": {$ref: "#/components/responses/Message"}
  /api/csv:
    get:
      summary: One row for each trial, as nas show --csv prints them
      parameters: [{$ref: "#/components/parameters/run"}]
      responses: {"200": {description: OK, content: {text/csv: {}}}, "404": {$ref: "#/components/responses/Message"}}
  /api/drawing:
    get:
      summary: A picture of an architecture, if the run has drawings
      parameters: [{$ref: "#/components/parameters/run"}, {$ref: "#/components/parameters/decisions"}]
      responses:
        "200": {description: OK, content: {image/svg+xml: {}}}
        "422": {$ref: "#/components/responses/Message"}
  /api/export:
    get:
      summary: An architecture as a file, in one of the run's forms; those of cells are listed here
      parameters:
        - {$ref: "#/components/parameters/run"}
        - {$ref: "#/components/parameters/decisions"}
        - name: form
          in: query
          required: true
          schema: {enum: [json, ints, fixed-arc, dag-json, genotype, dot, svg]}
      responses:
        "200": {description: OK, content: {application/octet-stream: {}}}
        "422": {$ref: "#/components/responses/Message"}
  /api/best:
    get:
      summary: The folder best/ of a search that has ended, as a ZIP file without symbolic links
      description: The files of the best trial are in best/trial/. With several objectives, it also has pareto.csv. The server breaks the connection if the folder changes during the download.
      parameters:
        - {$ref: "#/components/parameters/run"}
        - name: unfinished
          in: query
          description: When to add the latest language model of an unfinished training. With always, the search may be running, and must have such a model.
          schema: {enum: [never, stopped, always], default: never}
      responses:
        "202": {description: The unfinished model is being exported. Repeat the request}
        "200": {description: OK, content: {application/zip: {}}}
        "404": {$ref: "#/components/responses/Message"}
  /api/front:
    get:
      summary: The files of each trial of the Pareto front, as a ZIP file without symbolic links
      description: Trial N is in front/N/. After the search, there is also front/pareto.csv.
      parameters: [{$ref: "#/components/parameters/run"}]
      responses:
        "200": {description: OK, content: {application/zip: {}}}
        "404": {$ref: "#/components/responses/Message"}
        "422": {$ref: "#/components/responses/Message"}
  /api/copy:
    get:
      summary: An ended search as a local run, in a ZIP file
      description: The folder run/ has the settings, results, checkpoints and models, but no code, text, output or log.
      parameters: [{$ref: "#/components/parameters/run"}]
      responses:
        "200": {description: OK, content: {application/zip: {}}}
        "404": {$ref: "#/components/responses/Message"}
  /api/timeline:
    get:
      summary: The curves of the finalists and of the nodes, from the run's log and training.jsonl
      parameters: [{$ref: "#/components/parameters/run"}]
      responses:
        "200":
          description: OK
          content:
            application/json:
              schema:
                type: object
                required: [finalists, nodes, unit, changes, losses, training]
                properties:
                  baseline_minibatches:
                    type: [number, "null"]
                    description: those of a finished baseline model with the same time. Its curves count the chosen model's
                  losses:
                    type: array
                    description: the training loss of each model, by minibatches. A long curve is averaged to at most 400 points
                    items: {$ref: "#/components/schemas/TimelineCurve"}
                  training:
                    type: [object, "null"]
                    description: the newest steps of a candidate, as in training.jsonl
                    properties:
                      finalist: {type: string}
                      minibatches: {type: integer}
                      total: {type: integer}
                      loss: {$ref: "#/components/schemas/Number"}
                      learning_rate: {$ref: "#/components/schemas/Number"}
                      tokens_per_second: {$ref: "#/components/schemas/Number"}
                      minibatches_per_second: {$ref: "#/components/schemas/Number"}
                      validation: {$ref: "#/components/schemas/Number"}
                  finalists:
                    type: array
                    description: the value of each model, by minibatches
                    items: {$ref: "#/components/schemas/TimelineCurve"}
                  nodes:
                    type: array
                    description: the throughput of each node, by seconds since the first worker joined
                    items: {$ref: "#/components/schemas/TimelineCurve"}
                  unit: {type: string, enum: [tokens per second, busy workers]}
                  changes:
                    type: array
                    items:
                      type: object
                      required: [seconds, node, kind]
                      properties:
                        seconds: {type: number}
                        node: {type: string}
                        kind: {type: string, enum: [joined, left, lost]}
        "404": {$ref: "#/components/responses/Message"}
  /api/trial:
    get:
      summary: The files of a trial, as a ZIP file without symbolic links
      description: They are in trial-N/. The search and the trial may still be running.
      parameters: [{$ref: "#/components/parameters/run"}, {$ref: "#/components/parameters/trial"}]
      responses:
        "200": {description: OK, content: {application/zip: {}}}
        "400": {$ref: "#/components/responses/Message"}
        "404": {$ref: "#/components/responses/Message"}
        "422": {$ref: "#/components/responses/Message"}
  /api/record:
    get:
      summary: The files that nas show and nas report read, as a ZIP file
      description: The folder record/ has the settings, the results and the policy, but no code, model, output or log.
      parameters: [{$ref: "#/components/parameters/run"}]
      responses:
        "200": {description: OK, content: {application/zip: {}}}
        "404": {$ref: "#/components/responses/Message"}
  /api/printed:
    get:
      summary: The next MiB of a trial's stdout and stderr, also while it runs
      parameters:
        - {$ref: "#/components/parameters/run"}
        - {$ref: "#/components/parameters/trial"}
        - name: from
          in: query
          description: "where to begin in a file, as in 120:stdout.txt. Other files, and shorter ones, begin at byte 0"
          schema: {type: array, items: {type: string}}
      responses:
        "200":
          description: OK
          content:
            application/json:
              schema:
                type: object
                unevaluatedProperties: false
                required: [files, message]
                properties:
                  message: {type: string, description: why there are no files; else empty}
                  files:
                    type: array
                    description: links are not followed
                    items:
                      type: object
                      additionalProperties: false
                      required: [path, text, next, more]
                      properties:
                        path: {type: string, description: in the trial's folder}
                        text: {type: string, description: without colours}
                        next: {type: integer, description: the byte at which the next part begins}
                        more: {type: boolean, description: whether the limit has cut the text}
        "400": {$ref: "#/components/responses/Message"}
        "404": {$ref: "#/components/responses/Message"}
  /api/controller:
    get:
      summary: How sure the controller is of each decision, estimated from the cells of each epoch
      parameters: [{$ref: "#/components/parameters/run"}]
      responses:
        "200":
          description: OK
          content:
            application/json:
              schema:
                type: object
                unevaluatedProperties: false
                required: [names, choices, epochs]
                properties:
                  names: {type: array, items: {type: string}}
                  choices: {type: array, items: {type: integer}, description: number of choices of each decision}
                  epochs:
                    type: array
                    items:
                      type: object
                      unevaluatedProperties: false
                      required: [epoch, policy_entropy, cells, distinct, entropies, shares, top, dependence]
                      properties:
                        epoch: {type: integer}
                        policy_entropy: {type: number, description: mean entropy of the policy for a cell}
                        cells: {type: integer, description: number of sampled cells}
                        distinct: {type: integer, description: number of distinct cells among them}
                        entropies: {type: array, items: {type: number}, description: of each decision}
                        shares: {type: array, items: {type: number}, description: "of the most frequent choice, 0 to 1"}
                        top: {type: array, items: {type: integer}, description: the most frequent choice}
                        dependence:
                          {type: number, description: total correlation of the decisions; 0 if each ignores the others}
  /api/memory:
    get:
      summary: Whether the policy network of a finished search remembers its choices
      description: Both states are null if the strategy has no network, or the search has not finished.
      parameters: [{$ref: "#/components/parameters/run"}]
      responses:
        "200":
          description: OK
          content:
            application/json:
              schema:
                type: object
                unevaluatedProperties: false
                required: [untrained, trained, verdict]
                properties:
                  untrained: {$ref: "#/components/schemas/ControllerState"}
                  trained: {$ref: "#/components/schemas/ControllerState"}
                  verdict: {type: array, items: {type: string}, description: whether the controller has learned and remembers}
  /api/effects:
    get:
      summary: How the results of architectures with each choice differ from the mean
      description: >-
        With shared weights, architectures are compared with the mean value of their epoch. Otherwise they are
        compared with the mean value of all architectures in which the decision is active, and an architecture that
        was stopped early counts as the worst complete one. The effect with the strongest evidence comes first.
        Without the parameter objective, a program's loss counts as a reward.
      parameters: [{$ref: "#/components/parameters/run"}, {$ref: "#/components/parameters/objective"}]
      responses:
        "200":
          description: OK
          content:
            application/json:
              schema:
                type: object
                unevaluatedProperties: false
                required: [cells, effects, relative]
                properties:
                  relative: {type: boolean, description: whether the effects are shares of the mean}
                  cells: {type: integer, description: number of distinct cells}
                  effects:
                    type: array
                    items:
                      type: object
                      unevaluatedProperties: false
                      required: [name, label, decision, choice, cells, effect, low, high]
                      properties:
                        name: {type: string, description: "name of the decision, such as prev_2"}
                        label: {type: string, description: "the choice in words, such as node 1"}
                        ends:
                          type: array
                          items: {type: string}
                          description: the value of the choice, or the lowest and the highest of joined numbers
                        decision: {type: integer}
                        choice: {type: integer}
                        cells: {type: integer, description: number of distinct cells with this choice}
                        effect:
                          type: number
                          description: >-
                            relative difference of the objective's value, such as -0.03 if it is 3 % lower; or the
                            difference itself
                        low: {type: number, description: lower end of the 95 % confidence interval}
                        high: {type: number}
  /api/log:
    get:
      summary: The newest lines of the log, the oldest of them first
      parameters:
        - {name: run, in: query, schema: {type: string}, description: "empty: the log of this core node"}
        - {name: limit, in: query, schema: {type: integer, default: 500, maximum: 5000}}
        - {name: level, in: query, schema: {enum: [error, warn, info, debug, trace]}}
        - {name: event, in: query, schema: {type: string}}
        - {name: worker, in: query, schema: {type: string}}
        - {name: text, in: query, schema: {type: string}}
        - {name: after, in: query, schema: {type: string, format: date-time}, description: only later lines}
        - {name: cursor, in: query, schema: {type: string}, description: "that of an earlier answer: only the lines that were written since, whatever their time. If there are more than the limit, the next request gets the rest"}
      responses:
        "200":
          description: OK
          content:
            application/json:
              schema:
                type: object
                unevaluatedProperties: false
                required: [files, events, lines]
                properties:
                  files: {type: array, items: {type: string}}
                  events: {type: array, items: {type: string}, description: names of all events}
                  lines: {type: array, items: {type: object}, description: as docs/logs.md describes them}
                  cursor: {type: string, description: where the next lines begin}
                  gap: {type: boolean, description: whether lines since the given cursor may be missing}
  /api/report:
    get:
      summary: The report on finished runs, an HTML page
      parameters: [{name: run, in: query, required: true, schema: {type: array, items: {type: string}}}]
      responses: {"200": {description: OK, content: {text/html: {}}}, "422": {$ref: "#/components/responses/Message"}}
  /api/changes:
    get:
      summary: "Server-sent events: runs, with the names of the runs that have changed"
      responses: {"200": {description: OK, content: {text/event-stream: {}}}}
components:
  securitySchemes:
    token:
      type: http
      scheme: bearer
      description: >-
        nas.cluster.http.token or the file http-token of the core node, or the token in the address that nas web prints.
        A request without it gets 401. A POST of a form with the field token, and without this header, counts as a GET.
  parameters:
    run:
      name: run
      in: query
      required: true
      description: "path in the folder of runs: my-study/enas-1"
      schema: {type: string}
    objective:
      {name: objective, in: query, schema: {type: string}, description: one of the run's objectives; by default the first}
    trial:
      {name: trial, in: query, required: true, schema: {type: integer}, description: "its step in history.jsonl, from 0"}
    line:
      {name: line, in: query, schema: {type: integer}, description: "of history.jsonl, from 1; by default the best trial"}
    decisions:
      name: decisions
      in: query
      required: true
      description: "the number of the choice for each decision: 1,0,3"
      schema: {type: string}
  responses:
    Message:
      description: what was done, or why it was not
      content:
        application/json:
          schema: {$ref: "#/components/schemas/Message"}
  schemas:
    TimelineCurve:
      type: object
      required: [name, points]
      properties:
        name: {type: string}
        points: {type: array, items: {type: array, items: {type: number}}}
    Message:
      type: object
      required: [message]
      properties: {message: {type: string}}
      unevaluatedProperties: false
    Number: {type: [number, "null"]}
    Decisions:
      type: array
      items: {type: integer}
      description: >-
        the number of the choice for each decision, from 0; an inactive decision has 0. The decisions of a cell
        are act_0, prev_1, act_1, ... The values of a range are numbered in ascending order.
    Choices:
      {type: array, items: {type: [string, "null"]}, description: the value of each decision as text; null if inactive}
    TrialState:
      enum: [complete, infeasible, stopped, failed]
      description: an infeasible trial ran to its end, but breaks a constraint
    Objective:
      type: object
      description: the number that ranks architectures
      additionalProperties: false
      required: [name, label, goal, decimals, span]
      properties:
        name: {type: string}
        label: {type: string, description: the name where space is short}
        goal: {enum: [min, max]}
        decimals: {type: integer, description: decimal places to show; negative for four significant digits}
        span:
          enum: [search, stage]
          description: the evaluations whose values can be compared, all or those of one stage of one epoch
    Terms:
      type: object
      required: [objective, noun, words]
      properties:
        objective: {$ref: "#/components/schemas/Objective"}
        noun: {type: string, description: "the word for an architecture, such as cell"}
        words:
          type: array
          description: pairs of a key and a text that replaces a general one of the page; the keys may change
          items: {type: array, items: {type: string}, minItems: 2, maxItems: 2}
    Report:
      description: the result if a program has reported it; null with shared weights
      anyOf: [{$ref: "#/components/schemas/Result"}, {type: "null"}]
    Result:
      type: object
      description: the reward and the named numbers of an evaluation, and how it ended
      additionalProperties: false
      required: [reward, numbers, failure, stopped, promotions]
      properties:
        reward: {$ref: "#/components/schemas/Number", description: higher is better; null if the program failed}
        numbers:
          type: array
          items:
            type: object
            additionalProperties: false
            required: [name, value]
            properties: {name: {type: string}, value: {$ref: "#/components/schemas/Number"}}
        failure: {type: string, description: "why the program failed, and where its output is; empty if it succeeded"}
        stopped: {type: boolean, description: "whether it was stopped early, because others were better"}
        promotions: {type: integer, description: the number of early-stopping comparisons that it passed}
    Evaluation:
      type: object
      unevaluatedProperties: false
      required:
        - line
        - stage
        - epoch
        - step
        - decisions
        - perplexity
        - reward
        - entropy
        - worker
        - policy_version
        - weights_version
        - report
        - mean_reward
        - repeats
        - result
        - value
        - mean_value
        - choices
        - state
        - started
        - seconds
      properties:
        choices: {$ref: "#/components/schemas/Choices"}
        state: {$ref: "#/components/schemas/TrialState"}
        started: {type: string, description: "a time in UTC, by the worker's clock; empty if unknown"}
        seconds: {$ref: "#/components/schemas/Number"}
        line: {type: integer, description: "line of history.jsonl, from 1. docs/files.md describes the other keys"}
        stage: {enum: [controller, derivation, retraining, finals]}
        epoch: {type: integer}
        step: {type: integer}
        decisions: {$ref: "#/components/schemas/Decisions"}
        notation: {type: string, description: the architecture in one line}
        perplexity: {$ref: "#/components/schemas/Number", description: the value if the objective is the perplexity}
        reward: {$ref: "#/components/schemas/Number"}
        entropy: {$ref: "#/components/schemas/Number"}
        worker: {type: string}
        policy_version: {type: integer}
        weights_version: {type: integer}
        report: {$ref: "#/components/schemas/Report"}
        mean_reward:
          $ref: "#/components/schemas/Number"
          description: by which the architecture of a program is ranked; null unless this row counts in it
        repeats: {type: integer, description: number of rows that count in mean_reward; 0 unless this row does}
        result: {$ref: "#/components/schemas/Result"}
        value: {$ref: "#/components/schemas/Number", description: of the run's objective}
        mean_value: {$ref: "#/components/schemas/Number", description: of the rows that count in mean_reward}
        confirms: {type: boolean, description: whether the trial repeats one of the best architectures}
        invalid: {type: boolean, description: whether the trial has failed because a number was not finite}
    NamedTexts:
      type: array
      items:
        type: object
        additionalProperties: false
        required: [name, text]
        properties: {name: {type: string}, text: {type: string}}
    RunSummary:
      type: object
      required:
        - run
        - state
        - problem
        - strategy
        - seed
        - corpus
        - epochs
        - epochs_planned
        - mean_perplexity
        - best_perplexity
        - seconds
        - remaining_seconds
        - changed
        - curve
        - mean_reward
        - best_reward
        - by_program
        - objective
        - mean_value
        - best_value
        - objectives
      properties:
        run: {type: string}
        state:
          enum: [queued, running, paused, finished, unfinished, stopped, failed, unreadable]
          description: nas resume continues an unfinished run
        problem: {type: string, description: why the run can't be read; empty if it can}
        strategy: {type: string, description: training or further-training for a run of nas train}
        seed: {type: integer}
        corpus: {type: string, description: the text; empty if there is none or a program evaluates the architectures}
        epochs: {type: integer, description: number of finished epochs}
        epochs_planned: {type: integer}
        mean_perplexity:
          $ref: "#/components/schemas/Number"
          description: mean_value if the objective is the perplexity; each cell had one minibatch
        best_perplexity:
          $ref: "#/components/schemas/Number"
          description: best_value if the objective is the perplexity
        seconds: {$ref: "#/components/schemas/Number", description: time of the finished epochs}
        total_seconds:
          $ref: "#/components/schemas/Number"
          description: time of all phases so far, or of the finished epochs if the run has recorded no more
        remaining_seconds: {$ref: "#/components/schemas/Number", description: estimate}
        changed: {type: string, format: date-time}
        curve:
          type: array
          items: {$ref: "#/components/schemas/Number"}
          description: mean value of the objective in each epoch
        mean_reward:
          $ref: "#/components/schemas/Number"
          description: mean_value if the objective is the reward
        best_reward: {$ref: "#/components/schemas/Number", description: best_value if the objective is the reward}
        objectives:
          type: array
          items: {$ref: "#/components/schemas/Objective"}
          description: >-
            all objectives, as people see them. If none is configured and the program prints only losses, this has the
            loss, while objective and its values are the reward
        trials_done: {type: integer, description: the trials of a program without their repeats; 0 with shared weights}
        trials_failed: {type: integer, description: those of trials_done that have failed}
        submitter: {type: string, description: the user and the address that submitted the search to a cluster; may be empty}
        best_is_of_supernet: {type: boolean, description: whether best_value comes from the shared weights of a user's supernet}
        by_program: {type: boolean, description: whether a program evaluates the architectures without shared weights}
        objective:
          description: null if the run can't be read
          anyOf: [{$ref: "#/components/schemas/Objective"}, {type: "null"}]
        mean_value: {$ref: "#/components/schemas/Number", description: of the objective in the last finished epoch}
        best_value:
          $ref: "#/components/schemas/Number"
          description: of the winner, the leading finalist or the best final candidate; in a search without any, the best architecture's mean
    Run:
      allOf: [{$ref: "#/components/schemas/RunSummary"}, {$ref: "#/components/schemas/Terms"}]
      type: object
      unevaluatedProperties: false
      required:
        - phase
        - done
        - total
        - fraction
        - columns
        - unigram_perplexity
        - max_entropy
        - best
        - trained
        - notes
        - facts
        - epoch_facts
        - decisions
        - texts
        - numbers
        - has_repeats
        - yardstick
        - has_candidates
        - has_download
        - has_drawings
        - forms
        - has_controller
        - trials
        - constraints
      properties:
        phase: {type: string, description: "phase of a running search; otherwise that of the last result, or empty"}
        done: {type: integer, description: "minibatches, controller steps or candidates of the phase; in the finals, percent"}
        total: {type: integer}
        fraction: {$ref: "#/components/schemas/Number", description: "share of the estimated time, 0 to 1"}
        columns:
          type: object
          description: the columns of epochs.csv; best_reward is that of the best architecture at the end of each epoch
          additionalProperties: {type: array, items: {$ref: "#/components/schemas/Number"}}
        unigram_perplexity: {$ref: "#/components/schemas/Number", description: that word frequencies alone reach}
        yardstick:
          type: [object, "null"]
          description: a value of the objective that any useful result beats, and who reaches it
          additionalProperties: false
          required: [name, value]
          properties: {name: {type: string}, value: {$ref: "#/components/schemas/Number"}}
        max_entropy: {type: number, description: of random choices}
        best:
          type: [object, "null"]
          additionalProperties: false
          required: [decisions, text, perplexity, measured_on, report, repeats, stage, result, value, line, step, choices, state, quotes, texts]
          properties:
            quotes: {$ref: "#/components/schemas/NamedTexts", description: the printed line of each objective and constraint}
            texts: {$ref: "#/components/schemas/NamedTexts", description: what the trial has recorded}
            line: {type: integer}
            step: {type: integer}
            choices: {$ref: "#/components/schemas/Choices"}
            state: {$ref: "#/components/schemas/TrialState"}
            decisions: {$ref: "#/components/schemas/Decisions"}
            text: {type: string}
            perplexity: {$ref: "#/components/schemas/Number"}
            measured_on: {enum: [whole-split, minibatch, program, interim], description: whole-split for a final candidate; interim for a model whose training is unfinished}
            report: {$ref: "#/components/schemas/Report"}
            repeats: {type: integer, description: number of evaluations whose means the report has}
            stage: {enum: [controller, derivation, retraining, finals]}
            result: {$ref: "#/components/schemas/Result"}
            value: {$ref: "#/components/schemas/Number", description: of the objective}
        answer:
          type: [object, "null"]
          description: the numbers of a finished shrink before and after, for display; null for any other run
          required: [title, folder, fault, changes, sentences]
          properties:
            title: {type: string}
            folder: {type: string, description: that of the model within the run}
            fault: {type: string, description: why a model of the run should not be used; empty if all are sound}
            changes:
              type: array
              items:
                type: object
                required: [name, before, after, remark]
                properties: {name: {type: string}, before: {type: string}, after: {type: string}, remark: {type: string}}
            sentences: {type: array, items: {type: string}, description: what the model has lost}
        tables:
          type: array
          description: the problem's own tables, for display. A finished shrink has its models and the widths of their layers
          items:
            type: object
            required: [name, title, caption, head, rows]
            properties:
              name: {type: string}
              title: {type: string}
              caption: {type: string}
              head: {type: array, items: {type: string}}
              rows: {type: array, items: {type: array, items: {type: string}}}
              bars: {type: boolean, description: whether each number is drawn as a share of the first in its row}
              charts: {type: array, items: {type: object}, description: as those of finals}
        finals:
          type: [object, "null"]
          description: the models of the finals, for display; null unless they have several settings, a front or a yardstick
          required: [chosen, caption, head, rows, charts]
          properties:
            chosen: {type: string}
            caption: {type: string}
            head: {type: array, items: {type: string}}
            rows: {type: array, items: {type: array, items: {type: string}}}
            charts:
              type: array
              items:
                type: object
                properties:
                  title: {type: string}
                  x: {type: string, description: the title of the horizontal axis}
                  y: {type: string, description: the title of the vertical axis}
                  groups:
                    type: array
                    items:
                      type: object
                      properties:
                        name: {type: string}
                        yardstick: {type: boolean}
                        chosen: {type: boolean}
                        dots:
                          type: array
                          items:
                            type: object
                            properties: {x: {type: number}, y: {type: number}, label: {type: string}}
        comparison:
          type: array
          description: the numbers of the chosen model and of the baseline model; empty until the training has ended
          items:
            type: object
            properties:
              name: {type: string}
              chosen: {$ref: "#/components/schemas/Number"}
              baseline: {$ref: "#/components/schemas/Number"}
        trained:
          type: [object, "null"]
          description: the best architecture after training from scratch. A cell has the perplexities, a user's supernet the other keys
          properties:
            valid_perplexity: {type: number}
            test_perplexity: {type: number}
            valid_bits_per_byte: {type: number, description: only for subwords}
            test_bits_per_byte: {type: number, description: only for subwords}
            gzip_bits_per_byte: {type: number, description: what gzip needs for the test split}
            finalists: {type: integer}
            minibatches: {type: integer}
            numbers:
              type: array
              items: {type: object, properties: {name: {type: string}, value: {$ref: "#/components/schemas/Number"}}}
        notes:
          type: array
          description: the verdict so far
          items:
            type: object
            additionalProperties: false
            required: [kind, code, text]
            properties: {kind: {enum: [good, bad, info]}, code: {type: string}, text: {type: string}}
        facts:
          type: array
          items: {type: array, items: {type: string}, minItems: 2, maxItems: 2}
        epoch_facts:
          type: array
          description: the names of the facts that describe an epoch
          items: {type: string}
        decisions:
          type: array
          description: of the search space, in order
          items:
            type: object
            additionalProperties: false
            required: [name, choices, conditions]
            properties:
              name: {type: string}
              choices: {type: array, items: {description: any JSON value}}
              conditions:
                type: array
                description: the decision is active only if all hold
                items:
                  type: object
                  additionalProperties: false
                  required: [step, values]
                  properties:
                    step: {type: integer, description: "an earlier decision, from 0, which must be made"}
                    values: {type: array, items: {type: integer}, description: "allowed numbers of its choices, ascending"}
        texts:
          type: array
          description: each of the decisions as text
          items:
            type: object
            additionalProperties: false
            required: [label, choices, json, group, range]
            properties:
              label: {type: string, description: a name that no other decision has}
              choices: {type: array, items: {type: string}, description: in words}
              json: {type: array, items: {type: string}, description: as the program receives them}
              group: {type: string, description: "of similar decisions, such as activations; may be empty"}
              range:
                type: [object, "null"]
                description: null if the choices are listed; the choices of a range are its bins
                additionalProperties: false
                required: [min, max, log, integer]
                properties: {min: {type: number}, max: {type: number}, log: {type: boolean}, integer: {type: boolean}}
        has_controller: {type: boolean, description: whether the strategy has a policy network}
        trials: {type: integer, description: number of lines in history.jsonl}
        constraints:
          type: array
          description: a missing bound is null
          items:
            type: object
            additionalProperties: false
            required: [name, min, max, text]
            properties:
              name: {type: string}
              min: {$ref: "#/components/schemas/Number"}
              max: {$ref: "#/components/schemas/Number"}
              text: {type: string}
        has_repeats: {type: boolean, description: whether the program has evaluated an architecture more than once}
        numbers:
          {type: array, items: {type: string}, description: names of the results' numbers besides the objective}
        has_candidates: {type: boolean, description: whether the search ends with final candidates}
        has_finalists: {type: boolean, description: whether several models compete after the search}
        has_download: {type: boolean, description: whether /api/best has a result}
        has_drawings: {type: boolean, description: whether /api/drawing draws the architectures}
        forms:
          type: array
          description: for /api/export
          items:
            type: object
            additionalProperties: false
            required: [name, label]
            properties: {name: {type: string}, label: {type: string, description: the name for people}}
    SearchName: {type: string, description: name of the search; needed if several are open}
    ControllerState:
      type: [object, "null"]
      unevaluatedProperties: false
      required: [index, effective_rank, dependence]
      properties:
        index: {$ref: "#/components/schemas/Number", description: "the collapse index; near 0 if the network forgets its choices"}
        effective_rank: {$ref: "#/components/schemas/Number", description: number of directions in which its states differ}
        dependence: {$ref: "#/components/schemas/Number", description: how much a decision depends on the earlier ones}
    Stage:
      enum: [none, queued, starting, running, paused, broken, finished, stopped, failed]
      description: "queued: it waits for its turn; broken: a failure, after which the cluster tries again"
    Status:
      type: object
      unevaluatedProperties: false
      required: [stage, run, message, searches, nodes]
      properties:
        stage: {$ref: "#/components/schemas/Stage"}
        run: {type: string}
        priority: {type: integer}
        weight: {type: integer}
        message: {type: string, description: the result, or what is wrong; may be empty}
        search:
          type: object
          description: missing if the search has not begun; the last state if it was paused for another search
          additionalProperties: false
          patternProperties:
            "^(mean|best)_": {$ref: "#/components/schemas/Number", description: "of the objective, the reward or the loss"}
            "^budget_(trials|seconds|share)$": {$ref: "#/components/schemas/Number", description: the used part of a budget}
          required: [epoch, epochs, phase, done, total, elapsed_seconds, remaining_seconds]
          properties:
            epoch: {type: integer, description: "current epoch, from 1"}
            epochs: {type: integer}
            phase: {type: string, description: docs/architecture.md explains the phases}
            done: {type: integer, description: "minibatches, controller steps or candidates of the phase"}
            total: {type: integer}
            train_loss: {$ref: "#/components/schemas/Number", description: of the epoch so far, nats per token}
            mean_perplexity: {$ref: "#/components/schemas/Number", description: of the cells evaluated in the epoch}
            best_perplexity:
              $ref: "#/components/schemas/Number"
              description: of these cells, and later of the candidates
            reward: {$ref: "#/components/schemas/Number", description: mean over the cells evaluated in the epoch}
            baseline: {$ref: "#/components/schemas/Number"}
            entropy: {$ref: "#/components/schemas/Number", description: mean over the cells evaluated in the epoch}
            policy_loss: {$ref: "#/components/schemas/Number", description: mean policy-gradient loss of the epoch}
            reconstruction_loss: {$ref: "#/components/schemas/Number", description: mean of the epoch}
            buffer_size: {type: integer, description: cells in the memory buffer}
            buffer_capacity: {type: integer}
            training_minibatches: {$ref: "#/components/schemas/Number", description: of the model that has reported last. The training keys are missing until a model trains after the epochs}
            training_planned_minibatches: {$ref: "#/components/schemas/Number", description: changes with a budget of time}
            training_loss: {$ref: "#/components/schemas/Number", description: mean of about ten seconds}
            training_learning_rate: {$ref: "#/components/schemas/Number", description: at the latest step}
            training_tokens_per_second: {$ref: "#/components/schemas/Number", description: of all workers of that model}
            training_minibatches_per_second: {$ref: "#/components/schemas/Number", description: of all workers of that model}
            last_failure: {type: string, description: of a worker or a checkpoint; may be empty}
            failure_seconds: {type: number, description: since the last failure; 0 if it lasts}
            checkpoint_seconds:
              $ref: "#/components/schemas/Number"
              description: since the last checkpoint, or since the controller began
            checkpoint_fails: {type: boolean, description: whether the last attempt to save a checkpoint failed}
            elapsed_seconds: {$ref: "#/components/schemas/Number", description: since the search was submitted}
            remaining_seconds: {$ref: "#/components/schemas/Number", description: estimate}
            objective:
              $ref: "#/components/schemas/Objective"
              description: its name is in the keys of its mean and its best value
            limit:
              type: object
              description: what limits the speed; missing until the present workers have finished a task
              additionalProperties: false
              required: [cause, computing_share, another_worker_helps, text]
              properties:
                cause: {type: string, enum: [computing, transfer, policy, train-at-once, few-tasks, slowest-worker]}
                computing_share: {type: number, description: "of the workers' time, from 0 to 1"}
                another_worker_helps: {type: boolean}
                text: {type: string, description: the same in words}
        workers:
          type: array
          items:
            type: object
            additionalProperties: false
            required: [id, device, tasks_done]
            properties:
              id: {type: string}
              device: {type: string}
              tasks_done: {type: integer}
              busy_share:
                $ref: "#/components/schemas/Number"
                description: "part of the last 20 seconds in which the worker computed, 0 to 1"
              lease:
                type: object
                description: missing if the worker is idle
                additionalProperties: false
                required: [task, attempt, work]
                properties: {task: {type: integer}, attempt: {type: integer}, work: {type: string}}
              idle: {type: string, description: why the worker has no lease; missing if it has one}
        disk: {type: string, description: says that the disk of the runs does not answer or is full; missing if it is in order}
        useful_workers:
          type: integer
          description: how many workers the searches whose turn it is could use now, including those that they have
        searches:
          type: array
          description: the open searches in the order of their turn, then the last ones that ended
          items:
            type: object
            additionalProperties: false
            required: [stage, run, priority, weight, message]
            properties:
              stage: {$ref: "#/components/schemas/Stage"}
              run: {type: string}
              priority: {type: integer}
              weight: {type: integer}
              message: {type: string}
              epoch: {type: integer, description: missing if the search has not begun}
              epochs: {type: integer}
              checkpoint_seconds: {$ref: "#/components/schemas/Number", description: since the last checkpoint}
              checkpoint_fails: {type: boolean}
              submitter: {type: string, description: "the user, as the client names them, and the client's address; may be empty"}
              waiting: {type: boolean, description: whether the search has its turn but no node can work on it}
        nodes:
          type: array
          items:
            type: object
            additionalProperties: false
            required: [name, address, roles, member, reachable, devices, tokens_per_second, run, draining, failure]
            properties:
              name: {type: string}
              address: {type: string, description: "host:port"}
              roles: {type: array, items: {enum: [core, worker]}}
              member: {type: string, description: "state in the cluster, such as up or leaving"}
              reachable: {type: boolean, description: whether the failure detector receives heartbeats}
              devices: {type: array, items: {type: string}, description: one for each worker}
              tokens_per_second: {type: integer, description: 0 if the node has been silent for 6 seconds}
              run: {type: string, description: the search that it works on; may be empty}
              draining: {type: boolean}
              gpu_bytes_per_worker: {type: integer, description: the least GPU memory that a worker has; 0 if none is known}
              failure: {type: string, description: why the node cannot work on the search; may be empty}
              transfer_bytes_per_second:
                $ref: "#/components/schemas/Number"
                description: "weights that the node's workers pulled and pushed, as a mean over the last 20 seconds"
