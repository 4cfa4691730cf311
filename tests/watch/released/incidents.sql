-- An incident file in the format of commit 7b478346. One statement per line.
CREATE TABLE incident(id TEXT PRIMARY KEY, number INTEGER NOT NULL UNIQUE, began INTEGER NOT NULL, ended INTEGER NOT NULL, record TEXT NOT NULL);
CREATE INDEX incident_time ON incident(ended, began);
CREATE TABLE marker(name TEXT PRIMARY KEY, value TEXT);
PRAGMA user_version=1;
INSERT INTO marker VALUES('file', '5f0c1d6a3b2e4c7d8e9f0a1b2c3d4e5f');
INSERT INTO incident VALUES('over', 1, 1400000100000, 1400000200000, '{"acknowledgement":null,"after":{},"before":{},"cause":null,"causeEvidence":[],"dataLoss":"unknown","dataLossDetail":null,"during":{},"from":"2014-05-13T16:55:00.000Z","id":"over","notes":[],"origin":"observed","outages":[],"planned":false,"severity":"warning","subject":"","timeline":[],"title":{"source":"Quorum server lost"},"type":"quorum-server-lost","until":"2014-05-13T16:56:40.000Z"}');
INSERT INTO incident VALUES('ongoing', 2, 1400001000000, 9223372036854775807, '{"acknowledgement":null,"after":{},"before":{},"cause":null,"causeEvidence":[],"dataLoss":"unknown","dataLossDetail":null,"during":{},"from":"2014-05-13T17:10:00.000Z","id":"ongoing","notes":[],"origin":"observed","outages":[{"from":"2014-05-13T17:10:00.000Z","fromBasis":"measured","guest":"100","predictedMs":null,"replicaAt":null,"until":"2014-05-13T17:11:15.000Z","untilBasis":"measured"}],"planned":false,"severity":"bad","subject":"node1","timeline":[],"title":{"args":[{"text":"node1"}],"source":"Node %1 lost"},"type":"node-failure","until":null}');
