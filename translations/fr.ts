<?xml version="1.0" encoding="utf-8"?>
<!DOCTYPE TS>
<TS version="2.1" language="fr" sourcelanguage="en">
<context>
    <name>Core</name>
    <message>
        <source>%1 B</source>
        <translation>%1&#xa0;o</translation>
    </message>
    <message>
        <source>%1 KiB</source>
        <translation>%1&#xa0;Kio</translation>
    </message>
    <message>
        <source>%1 MiB</source>
        <translation>%1&#xa0;Mio</translation>
    </message>
    <message>
        <source>%1 GiB</source>
        <translation>%1&#xa0;Gio</translation>
    </message>
    <message>
        <source>%1 TiB</source>
        <translation>%1&#xa0;Tio</translation>
    </message>
    <message>
        <source>%1 B/s</source>
        <translation>%1&#xa0;o/s</translation>
    </message>
    <message>
        <source>%1 KiB/s</source>
        <translation>%1&#xa0;Kio/s</translation>
    </message>
    <message>
        <source>%1 MiB/s</source>
        <translation>%1&#xa0;Mio/s</translation>
    </message>
    <message>
        <source>%1 GiB/s</source>
        <translation>%1&#xa0;Gio/s</translation>
    </message>
    <message>
        <source>%1 TiB/s</source>
        <translation>%1&#xa0;Tio/s</translation>
    </message>
    <message>
        <source>%1 ms</source>
        <translation>%1&#xa0;ms</translation>
    </message>
    <message>
        <source>%1 s</source>
        <translation>%1&#xa0;s</translation>
    </message>
    <message>
        <source>%1 min</source>
        <translation>%1&#xa0;min</translation>
    </message>
    <message>
        <source>%1 h</source>
        <translation>%1&#xa0;h</translation>
    </message>
    <message numerus="yes">
        <source>%n day(s)</source>
        <translation>
            <numerusform>%n&#xa0;jour</numerusform>
            <numerusform>%n&#xa0;jours</numerusform>
        </translation>
    </message>
    <message>
        <source>no process on any node</source>
        <translation>aucun processus sur aucun nœud</translation>
    </message>
    <message>
        <source>Guest %1 has a process on both nodes</source>
        <translation>La VM %1 a un processus sur les deux nœuds</translation>
    </message>
    <message>
        <source>Guest %1 is paused</source>
        <translation>La VM %1 est en pause</translation>
    </message>
    <message>
        <source>its disk reported an error</source>
        <translation>son disque a signalé une erreur</translation>
    </message>
    <message>
        <source>it answers nobody</source>
        <translation>elle ne répond à personne</translation>
    </message>
    <message>
        <source>Guest %1 does not run</source>
        <translation>La VM %1 ne tourne pas</translation>
    </message>
    <message>
        <source>unknown, owner lost: %1 does not answer</source>
        <translation>inconnu, hôte perdu&#xa0;: %1 ne répond pas</translation>
    </message>
    <message>
        <source>Not known whether guest %1 runs</source>
        <translation>VM %1&#xa0;: on ne sait pas si elle tourne</translation>
    </message>
    <message>
        <source>Guest %1 is frozen</source>
        <translation>Le service HA de la VM %1 est gelé</translation>
    </message>
    <message>
        <source>it is not recovered if its node dies</source>
        <translation>elle ne sera pas relancée si son nœud tombe</translation>
    </message>
    <message>
        <source>No guest has to run</source>
        <translation>Aucune VM ne doit tourner</translation>
    </message>
    <message numerus="yes">
        <source>%1 of %n guest(s) run</source>
        <translation>
            <numerusform>%1 VM sur %n en marche</numerusform>
            <numerusform>%1 VM sur %n en marche</numerusform>
        </translation>
    </message>
    <message>
        <source>each on one node</source>
        <translation>chacune sur un seul nœud</translation>
    </message>
    <message>
        <source>Quorum lost on %1</source>
        <translation>Quorum perdu sur %1</translation>
    </message>
    <message>
        <source>HA guests are stopped there and /etc/pve is read-only</source>
        <translation>les VM en HA y sont arrêtées et /etc/pve est en lecture seule</translation>
    </message>
    <message>
        <source>Not known</source>
        <translation>Inconnu</translation>
    </message>
    <message>
        <source>no node answers</source>
        <translation>aucun nœud ne répond</translation>
    </message>
    <message>
        <source>no node tells which guests run</source>
        <translation>aucun nœud ne dit quelles VM tournent</translation>
    </message>
    <message>
        <source>the resync makes no progress</source>
        <translation>la resynchronisation n’avance pas</translation>
    </message>
    <message>
        <source>%1 left at %2 from %3</source>
        <translation>reste %1 à %2 depuis %3</translation>
    </message>
    <message>
        <source>%1 done</source>
        <translation>%1 effectués</translation>
    </message>
    <message>
        <source>no replicated resource was seen</source>
        <translation>aucune ressource répliquée n’a été vue</translation>
    </message>
    <message>
        <source>Both copies are the same</source>
        <translation>Les deux copies sont identiques</translation>
    </message>
    <message numerus="yes">
        <source>%n resource(s), both sides UpToDate</source>
        <translation>
            <numerusform>%n ressource, UpToDate des deux côtés</numerusform>
            <numerusform>%n ressources, UpToDate des deux côtés</numerusform>
        </translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1&#xa0;: %2</translation>
    </message>
    <message>
        <source>%1 has lost its disk (%2)</source>
        <translation>%1 a perdu son disque (%2)</translation>
    </message>
    <message>
        <source>no good copy: both sides are Inconsistent</source>
        <translation>aucune bonne copie&#xa0;: les deux côtés sont Inconsistent</translation>
    </message>
    <message>
        <source>%1 is %2 behind</source>
        <translation>%1 en retard de %2</translation>
    </message>
    <message>
        <source>diverged: %1 only on %2, %3 only on %4</source>
        <translation>copies divergentes&#xa0;: %1 sur %2 seul, %3 sur %4 seul</translation>
    </message>
    <message>
        <source>%1 is %2 behind, not replicating</source>
        <translation>%1 en retard de %2, réplication arrêtée</translation>
    </message>
    <message>
        <source>not replicating (%1 on %2, %3 on %4)</source>
        <translation>réplication arrêtée (%1 sur %2, %3 sur %4)</translation>
    </message>
    <message>
        <source>the copy of %1 is %2</source>
        <translation>la copie de %1 est %2</translation>
    </message>
    <message>
        <source>connected, but %1 differ between the copies</source>
        <translation>connecté, mais %1 diffèrent entre les copies</translation>
    </message>
    <message>
        <source>both copies are the same</source>
        <translation>copies identiques</translation>
    </message>
    <message>
        <source>%1 says %2, %3 does not answer</source>
        <translation>%1 dit %2, %3 ne répond pas</translation>
    </message>
    <message>
        <source>the sides disagree: %1 on %2, %3 on %4</source>
        <translation>désaccord entre les côtés&#xa0;: %1 sur %2, %3 sur %4</translation>
    </message>
    <message>
        <source>no node that holds it answers</source>
        <translation>aucun nœud qui la porte ne répond</translation>
    </message>
    <message>
        <source>%1 answers</source>
        <translation>%1 répond</translation>
    </message>
    <message>
        <source>%1: login refused</source>
        <translation>%1&#xa0;: connexion refusée</translation>
    </message>
    <message>
        <source>%1 has not answered since %2</source>
        <translation>%1 ne répond plus depuis %2</translation>
    </message>
    <message>
        <source>%1: its BMC says the power is on</source>
        <translation>%1&#xa0;: allumé selon sa carte IPMI</translation>
    </message>
    <message>
        <source>%1: its BMC says the power is off</source>
        <translation>%1&#xa0;: éteint selon sa carte IPMI</translation>
    </message>
    <message>
        <source>%1: its BMC says the power is cycling</source>
        <translation>%1&#xa0;: extinction puis rallumage en cours selon sa carte IPMI</translation>
    </message>
    <message>
        <source>%1: its BMC does not tell the power state</source>
        <translation>%1&#xa0;: sa carte IPMI ne dit pas l’état de l’alimentation</translation>
    </message>
    <message>
        <source>the BMC of %1 does not answer any more</source>
        <translation>la carte IPMI de %1 ne répond plus</translation>
    </message>
    <message>
        <source>quorum lost on %1</source>
        <translation>quorum perdu sur %1</translation>
    </message>
    <message>
        <source>%1 has quorum again</source>
        <translation>%1 a de nouveau le quorum</translation>
    </message>
    <message>
        <source>%1 no longer counts the quorum disk</source>
        <translation>%1 ne compte plus le disque de quorum</translation>
    </message>
    <message>
        <source>%1 counts the quorum disk</source>
        <translation>%1 compte le disque de quorum</translation>
    </message>
    <message>
        <source>%1 sees %2 in the cluster</source>
        <translation>%1 voit %2 dans le cluster</translation>
    </message>
    <message>
        <source>%1 no longer sees %2 in the cluster</source>
        <translation>%1 ne voit plus %2 dans le cluster</translation>
    </message>
    <message>
        <source>%1 on %2: %3</source>
        <translation>%1 sur %2&#xa0;: %3</translation>
    </message>
    <message>
        <source>guest %1 has a process on %2</source>
        <translation>la VM %1 a un processus sur %2</translation>
    </message>
    <message>
        <source>guest %1 runs on %2</source>
        <translation>la VM %1 tourne sur %2</translation>
    </message>
    <message>
        <source>guest %1 runs nowhere</source>
        <translation>la VM %1 ne tourne nulle part</translation>
    </message>
    <message>
        <source>it is not known whether guest %1 runs</source>
        <translation>on ne sait pas si la VM %1 tourne</translation>
    </message>
    <message>
        <source>line %1, column %2: expected %3</source>
        <translation>ligne %1, colonne %2&#xa0;: attendu %3</translation>
    </message>
    <message>
        <source>“Quorate” or “Inquorate”</source>
        <translation>«&#xa0;Quorate&#xa0;» ou «&#xa0;Inquorate&#xa0;»</translation>
    </message>
    <message>
        <source>“Online” or “Offline”</source>
        <translation>«&#xa0;Online&#xa0;» ou «&#xa0;Offline&#xa0;»</translation>
    </message>
    <message>
        <source>a name and a node number</source>
        <translation>un nom et un numéro de nœud</translation>
    </message>
    <message>
        <source>a service, its owner and state</source>
        <translation>un service, son propriétaire et son état</translation>
    </message>
    <message>
        <source>a line “%1”</source>
        <translation>une ligne «&#xa0;%1&#xa0;»</translation>
    </message>
    <message>
        <source>fewer rows</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>moins de lignes</translation>
    </message>
    <message>
        <source>the head of clustat</source>
        <translation>l’en-tête de clustat</translation>
    </message>
    <message>
        <source>the end of &lt;clustat&gt;</source>
        <translation>la fin de &lt;clustat&gt;</translation>
    </message>
    <message>
        <source>the element &lt;quorum&gt;</source>
        <translation>l’élément &lt;quorum&gt;</translation>
    </message>
    <message>
        <source>quorate=&quot;0&quot; or &quot;1&quot;</source>
        <translation>quorate=&quot;0&quot; ou &quot;1&quot;</translation>
    </message>
    <message>
        <source>the name of a service</source>
        <translation>le nom d’un service</translation>
    </message>
    <message>
        <source>an attribute</source>
        <translation>un attribut</translation>
    </message>
    <message>
        <source>a closing quote</source>
        <translation>un guillemet fermant</translation>
    </message>
    <message>
        <source>a number</source>
        <translation>un nombre</translation>
    </message>
    <message>
        <source>a number, alone or before “Activity blocked”</source>
        <translation>un nombre, seul ou suivi de «&#xa0;Activity blocked&#xa0;»</translation>
    </message>
    <message>
        <source>a line “key: value”</source>
        <translation>une ligne «&#xa0;clé&#xa0;: valeur&#xa0;»</translation>
    </message>
    <message>
        <source>a line “%1:”</source>
        <translation>une ligne «&#xa0;%1&#xa0;:&#xa0;»</translation>
    </message>
    <message>
        <source>a date and a time</source>
        <translation>une date et une heure</translation>
    </message>
    <message>
        <source>a node name</source>
        <translation>un nom de nœud</translation>
    </message>
    <message>
        <source>a node number</source>
        <translation>un numéro de nœud</translation>
    </message>
    <message>
        <source>a status letter</source>
        <translation>une lettre d’état</translation>
    </message>
    <message>
        <source>an incarnation number</source>
        <translation>un numéro d’incarnation</translation>
    </message>
    <message>
        <source>the header “Node  Sts   Inc”</source>
        <translation>l’en-tête «&#xa0;Node  Sts   Inc&#xa0;»</translation>
    </message>
    <message>
        <source>“config” and a number</source>
        <translation>«&#xa0;config&#xa0;» et un nombre</translation>
    </message>
    <message>
        <source>a resource and its minor number</source>
        <translation>une ressource et son numéro mineur</translation>
    </message>
    <message>
        <source>a wait state</source>
        <translation>un état d’attente</translation>
    </message>
    <message>
        <source>a transport and “: [”</source>
        <translation>un transport et «&#xa0;: [&#xa0;»</translation>
    </message>
    <message>
        <source>a session number</source>
        <translation>un numéro de session</translation>
    </message>
    <message>
        <source>a portal and its group</source>
        <translation>un portail et son groupe</translation>
    </message>
    <message>
        <source>the name of a target</source>
        <translation>le nom d’une cible</translation>
    </message>
    <message>
        <source>a line “Target N: NAME”</source>
        <translation>une ligne «&#xa0;Target N&#xa0;: NOM&#xa0;»</translation>
    </message>
    <message>
        <source>five fields separated by “|”</source>
        <translation>cinq champs séparés par «&#xa0;|&#xa0;»</translation>
    </message>
    <message>
        <source>a number of bytes</source>
        <translation>un nombre d’octets</translation>
    </message>
    <message>
        <source>an interface</source>
        <translation>une interface</translation>
    </message>
    <message>
        <source>seconds since the start</source>
        <translation>des secondes depuis le démarrage</translation>
    </message>
    <message>
        <source>the rest of the counters</source>
        <translation>le reste des compteurs</translation>
    </message>
    <message>
        <source>a minor number above the one before</source>
        <translation>un numéro mineur supérieur au précédent</translation>
    </message>
    <message>
        <source>a device, its counters or its progress</source>
        <translation>un périphérique, ses compteurs ou son avancement</translation>
    </message>
    <message>
        <source>DRBD&apos;s version or a device</source>
        <translation>la version de DRBD ou un périphérique</translation>
    </message>
    <message>
        <source>two states with a slash</source>
        <translation>deux états séparés par une barre oblique</translation>
    </message>
    <message>
        <source>the end of the line</source>
        <translation>la fin de la ligne</translation>
    </message>
    <message>
        <source>a connection state</source>
        <translation>un état de connexion</translation>
    </message>
    <message>
        <source>a size in KiB</source>
        <translation>une taille en Kio</translation>
    </message>
    <message>
        <source>a blank</source>
        <translation>une espace</translation>
    </message>
    <message>
        <source>a speed in KiB/s</source>
        <translation>un débit en Kio/s</translation>
    </message>
    <message>
        <source>a closing bracket</source>
        <translation>une parenthèse fermante</translation>
    </message>
    <message>
        <source>the speed</source>
        <translation>le débit</translation>
    </message>
    <message>
        <source>a guest with its node and type</source>
        <translation>une VM avec son nœud et son type</translation>
    </message>
    <message>
        <source>the header of qm list</source>
        <translation>l’en-tête de qm list</translation>
    </message>
    <message>
        <source>a shorter file</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>un fichier plus court</translation>
    </message>
    <message>
        <source>the id of a guest</source>
        <translation>le numéro d’une VM</translation>
    </message>
    <message>
        <source>the amounts of a migration&apos;s progress</source>
        <translation>les quantités de l’avancement d’une migration</translation>
    </message>
    <message>
        <source>the log of a migration</source>
        <translation>le journal d’une migration</translation>
    </message>
    <message>
        <source>the file ends too early</source>
        <translation>le fichier finit trop tôt</translation>
    </message>
    <message>
        <source>the file ends while “&lt;%1&gt;” of line %2 is still open</source>
        <translation>le fichier finit alors que «&#xa0;&lt;%1&gt;&#xa0;», ligne %2, est encore ouvert</translation>
    </message>
    <message>
        <source>this is no XML</source>
        <translation>ce n’est pas du XML</translation>
    </message>
    <message>
        <source>nothing may follow the end of “&lt;%1&gt;”</source>
        <translation>rien ne peut suivre la fin de «&#xa0;&lt;%1&gt;&#xa0;»</translation>
    </message>
    <message>
        <source>“&lt;/%1&gt;” closes nothing: the tag of line %2 already ends with “/&gt;”</source>
        <translation>«&#xa0;&lt;/%1&gt;&#xa0;» ne ferme rien&#xa0;: la balise de la ligne %2 se termine déjà par «&#xa0;/&gt;&#xa0;»</translation>
    </message>
    <message>
        <source>“&lt;/%1&gt;” stands where “&lt;/%2&gt;” of line %3 was expected</source>
        <translation>«&#xa0;&lt;/%1&gt;&#xa0;» se trouve là où «&#xa0;&lt;/%2&gt;&#xa0;», ouvert ligne %3, était attendu</translation>
    </message>
    <message>
        <source>“&amp;” must be written “&amp;amp;” here</source>
        <translation>«&#xa0;&amp;&#xa0;» s’écrit «&#xa0;&amp;amp;&#xa0;» ici</translation>
    </message>
    <message>
        <source>the attribute “%1” is here already</source>
        <translation>l’attribut «&#xa0;%1&#xa0;» figure déjà ici</translation>
    </message>
    <message>
        <source>“%1” needs a value in quotes</source>
        <translation>«&#xa0;%1&#xa0;» demande une valeur entre guillemets</translation>
    </message>
    <message>
        <source>“&lt;” must be written “&amp;lt;” in a value, or a quote is missing before it</source>
        <translation>«&#xa0;&lt;&#xa0;» s’écrit «&#xa0;&amp;lt;&#xa0;» dans une valeur, ou bien un guillemet manque avant</translation>
    </message>
    <message>
        <source>this is not well-formed XML</source>
        <translation>ce XML est mal formé</translation>
    </message>
    <message>
        <source>line %1, column %2: %3</source>
        <translation>ligne %1, colonne %2&#xa0;: %3</translation>
    </message>
    <message>
        <source>the file is larger than %1</source>
        <translation>le fichier dépasse %1</translation>
    </message>
    <message>
        <source>this tag is longer than %1</source>
        <translation>cette balise dépasse %1</translation>
    </message>
    <message>
        <source>no entity may be declared here</source>
        <translation>aucune entité ne peut être déclarée ici</translation>
    </message>
    <message>
        <source>the first element of cluster.conf is “&lt;cluster&gt;”</source>
        <translation>le premier élément de cluster.conf est «&#xa0;&lt;cluster&gt;&#xa0;»</translation>
    </message>
    <message>
        <source>The command did not end in time on %1</source>
        <translation>La commande ne s’est pas terminée à temps sur %1</translation>
    </message>
    <message>
        <source>The command is not installed on %1</source>
        <translation>La commande n’est pas installée sur %1</translation>
    </message>
    <message>
        <source>The command was killed on %1</source>
        <translation>La commande a été tuée sur %1</translation>
    </message>
    <message>
        <source>The command failed on %1 with exit status %2</source>
        <translation>La commande a échoué sur %1 avec le code de sortie %2</translation>
    </message>
    <message>
        <source>a SHA-256 checksum</source>
        <translation>une somme de contrôle SHA-256</translation>
    </message>
    <message>
        <source>cluster.conf of %1 cannot be read</source>
        <translation>Le fichier cluster.conf de %1 ne peut pas être lu</translation>
    </message>
    <message>
        <source>cman does not answer on %1</source>
        <translation>cman ne répond pas sur %1</translation>
    </message>
    <message>
        <source>DRBD is not loaded on %1</source>
        <translation>DRBD n’est pas chargé sur %1</translation>
    </message>
    <message>
        <source>drbdadm cannot tell the resources of %1</source>
        <translation>drbdadm ne peut pas donner les ressources de %1</translation>
    </message>
    <message>
        <source>%1 is not in the fence domain, or fenced is not running</source>
        <translation>%1 n’est pas dans le domaine de fencing, ou fenced ne tourne pas</translation>
    </message>
    <message>
        <source>open-iscsi does not answer on %1</source>
        <translation>open-iscsi ne répond pas sur %1</translation>
    </message>
    <message>
        <source>tgtd does not answer on %1</source>
        <translation>tgtd ne répond pas sur %1</translation>
    </message>
    <message>
        <source>LVM cannot read its volumes on %1</source>
        <translation>LVM ne peut pas lire ses volumes sur %1</translation>
    </message>
    <message>
        <source>qm cannot list the guests of %1</source>
        <translation>qm ne peut pas lister les VM de %1</translation>
    </message>
    <message>
        <source>/etc/pve/.vmlist cannot be read on %1</source>
        <translation>/etc/pve/.vmlist ne peut pas être lu sur %1</translation>
    </message>
    <message>
        <source>clustat cannot ask cman on %1</source>
        <translation>clustat ne peut pas interroger cman sur %1</translation>
    </message>
    <message>
        <source>The picture could not be written to %1</source>
        <translation>L’image n’a pas pu être écrite dans %1</translation>
    </message>
    <message>
        <source>No power state was asked for.</source>
        <translation>Aucun état d’alimentation n’a été demandé.</translation>
    </message>
    <message>
        <source>The BMC %1 refused the password.</source>
        <translation>La carte IPMI %1 refuse le mot de passe.</translation>
    </message>
    <message>
        <source>The BMC %1 does not accept cipher suite 3, the only one this console speaks. Use the path through a node.</source>
        <translation>La carte IPMI %1 n’accepte pas la suite de chiffrement 3, la seule que cette console connaisse. Passez par un nœud.</translation>
    </message>
    <message>
        <source>The BMC %1 speaks only IPMI 1.5, which this console does not use. Use the path through a node.</source>
        <translation>La carte IPMI %1 ne parle qu’IPMI 1.5, que cette console n’emploie pas. Passez par un nœud.</translation>
    </message>
    <message>
        <source>The BMC %1 has no free session; it has only a few.</source>
        <translation>La carte IPMI %1 n’a plus de session libre&#xa0;; elle n’en a que quelques-unes.</translation>
    </message>
    <message>
        <source>The BMC %1 answered with an error.</source>
        <translation>La carte IPMI %1 a répondu par une erreur.</translation>
    </message>
    <message>
        <source>The BMC %1 does not know this user.</source>
        <translation>La carte IPMI %1 ne connaît pas cet utilisateur.</translation>
    </message>
    <message>
        <source>The BMC %1 answered something that is not IPMI 2.0.</source>
        <translation>La réponse de la carte IPMI %1 n’est pas de l’IPMI 2.0.</translation>
    </message>
    <message>
        <source>The BMC %1 cannot do that in the machine&apos;s present state.</source>
        <translation>La carte IPMI %1 ne peut pas le faire dans l’état actuel de la machine.</translation>
    </message>
    <message>
        <source>The BMC %1 is busy.</source>
        <translation>La carte IPMI %1 est occupée.</translation>
    </message>
    <message>
        <source>The BMC %1 does not answer.</source>
        <translation>La carte IPMI %1 ne répond pas.</translation>
    </message>
    <message>
        <source>The address of the BMC %1 cannot be found.</source>
        <translation>L’adresse de la carte IPMI %1 est introuvable.</translation>
    </message>
    <message>
        <source>The user is known to the BMC %1 but lacks the privilege: switching power needs OPERATOR, reading it USER.</source>
        <translation>La carte IPMI %1 connaît l’utilisateur, mais son privilège ne suffit pas&#xa0;: il faut OPERATOR pour commander l’alimentation, USER pour la lire.</translation>
    </message>
    <message>
        <source>The BMC %1 did not answer the power command; whether it obeyed is not known.</source>
        <translation>La carte IPMI %1 n’a pas répondu à l’ordre d’alimentation&#xa0;; on ne sait pas si elle a obéi.</translation>
    </message>
    <message>
        <source>Stopped. The BMC %1 was given no power command.</source>
        <translation>Arrêté. La carte IPMI %1 n’a reçu aucun ordre d’alimentation.</translation>
    </message>
    <message>
        <source>Stopped while the BMC %1 had the power command; whether it obeyed is not known.</source>
        <translation>Arrêté alors que la carte IPMI %1 avait reçu l’ordre d’alimentation&#xa0;; on ne sait pas si elle a obéi.</translation>
    </message>
    <message>
        <source>The login for the BMC %1 is too long: IPMI allows 16 bytes for the user and 20 for the password.</source>
        <translation>L’identifiant pour la carte IPMI %1 est trop long&#xa0;: IPMI permet 16 octets pour l’utilisateur et 20 pour le mot de passe.</translation>
    </message>
    <message>
        <source>The BMC %1 sent an incomplete answer.</source>
        <translation>La carte IPMI %1 a envoyé une réponse incomplète.</translation>
    </message>
    <message>
        <source>“%1” is not a machine name.</source>
        <translation>«&#xa0;%1&#xa0;» n’est pas un nom de machine.</translation>
    </message>
    <message>
        <source>“%1” is not an address or a host name.</source>
        <translation>«&#xa0;%1&#xa0;» n’est ni une adresse ni un nom d’hôte.</translation>
    </message>
    <message>
        <source>“%1” is not a login.</source>
        <translation>«&#xa0;%1&#xa0;» n’est pas un identifiant.</translation>
    </message>
    <message>
        <source>“%1” must be empty or an absolute path.</source>
        <translation>«&#xa0;%1&#xa0;» doit être vide ou un chemin absolu.</translation>
    </message>
    <message>
        <source>“%1” is neither a machine nor user@host:port.</source>
        <translation>«&#xa0;%1&#xa0;» n’est ni une machine ni utilisateur@hôte:port.</translation>
    </message>
    <message>
        <source>“%1” is the name of another machine too.</source>
        <translation>«&#xa0;%1&#xa0;» est aussi le nom d’une autre machine.</translation>
    </message>
    <message>
        <source>“%1” leads back to the same machine.</source>
        <translation>«&#xa0;%1&#xa0;» ramène à la même machine.</translation>
    </message>
    <message>
        <source>“%1” is missing or empty.</source>
        <translation>«&#xa0;%1&#xa0;» manque ou est vide.</translation>
    </message>
    <message>
        <source>This profile was written by a newer release.</source>
        <translation>Ce profil a été écrit par une version plus récente.</translation>
    </message>
    <message>
        <source>“%1” is longer than 64 characters or has a blank at an end.</source>
        <translation>«&#xa0;%1&#xa0;» dépasse 64 caractères ou a une espace à une extrémité.</translation>
    </message>
    <message>
        <source>“%1” must be a text on one line.</source>
        <translation>«&#xa0;%1&#xa0;» doit être un texte d’une seule ligne.</translation>
    </message>
    <message>
        <source>“%1” is not a number it can be.</source>
        <translation>«&#xa0;%1&#xa0;» n’est pas un nombre admis.</translation>
    </message>
    <message>
        <source>“%1” must be true or false.</source>
        <translation>«&#xa0;%1&#xa0;» doit valoir true ou false.</translation>
    </message>
    <message>
        <source>“%1” has a value that this release does not know.</source>
        <translation>«&#xa0;%1&#xa0;» a une valeur que cette version ne connaît pas.</translation>
    </message>
    <message>
        <source>“%1” must be a list.</source>
        <translation>«&#xa0;%1&#xa0;» doit être une liste.</translation>
    </message>
    <message>
        <source>%1 cannot be written.</source>
        <translation>Impossible d’écrire %1.</translation>
    </message>
    <message>
        <source>%1 cannot be read.</source>
        <translation>Impossible de lire %1.</translation>
    </message>
    <message>
        <source>Line %1 is not valid JSON.</source>
        <translation>La ligne %1 n’est pas du JSON valide.</translation>
    </message>
    <message>
        <source>This system has no keychain that can be used; passwords are asked for each time.</source>
        <translation>Ce système n’a pas de trousseau utilisable&#xa0;; les mots de passe sont demandés à chaque fois.</translation>
    </message>
    <message>
        <source>The keychain was not opened.</source>
        <translation>Le trousseau n’a pas été ouvert.</translation>
    </message>
    <message>
        <source>The keychain failed.</source>
        <translation>Le trousseau a échoué.</translation>
    </message>
    <message>
        <source>The keychain does not answer.</source>
        <translation>Le trousseau ne répond pas.</translation>
    </message>
    <message>
        <source>good</source>
        <translation>bon</translation>
    </message>
    <message>
        <source>warning</source>
        <translation>avertissement</translation>
    </message>
    <message>
        <source>bad</source>
        <translation>mauvais</translation>
    </message>
    <message>
        <source>unknown</source>
        <translation>inconnu</translation>
    </message>
    <message>
        <source>connecting</source>
        <translation>connexion</translation>
    </message>
    <message>
        <source>connected</source>
        <translation>connecté</translation>
    </message>
    <message>
        <source>login refused</source>
        <translation>accès refusé</translation>
    </message>
    <message>
        <source>Service</source>
        <translation>Service</translation>
    </message>
    <message>
        <source>Data</source>
        <translation>Données</translation>
    </message>
    <message>
        <source>Next failure</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>Tolérance à la panne</translation>
    </message>
    <message>
        <source>read a tool&apos;s output and print JSON</source>
        <translation>lire la sortie d’un outil et l’écrire en JSON</translation>
    </message>
    <message>
        <source>Reads FILE, or standard input when FILE is missing or -, and prints it as one JSON document.</source>
        <translation>Lit FILE, ou l’entrée standard si FILE manque ou vaut -, et l’écrit en un document JSON.</translation>
    </message>
    <message>
        <source>Usage:</source>
        <translation>Usage&#xa0;:</translation>
    </message>
    <message>
        <source>FORMAT is one of: %1</source>
        <translation>FORMAT est l’un de&#xa0;: %1</translation>
    </message>
    <message>
        <source>see: %1</source>
        <translation>voir&#xa0;: %1</translation>
    </message>
    <message>
        <source>The console for two-node clusters, without its window.</source>
        <translation>La console pour clusters à deux nœuds, sans sa fenêtre.</translation>
    </message>
    <message>
        <source>binomectl COMMAND --help says more.</source>
        <translation>binomectl COMMAND --help en dit plus.</translation>
    </message>
    <message>
        <source>which COMMAND?</source>
        <translation>quelle COMMAND&#xa0;?</translation>
    </message>
    <message>
        <source>unknown command %1</source>
        <translation>commande inconnue %1</translation>
    </message>
    <message>
        <source>--lang takes fr or en, not %1</source>
        <translation>--lang accepte fr ou en, pas %1</translation>
    </message>
    <message>
        <source>the input is larger than %1</source>
        <translation>l’entrée dépasse %1</translation>
    </message>
    <message>
        <source>there stands: %1</source>
        <translation>on y lit&#xa0;: %1</translation>
    </message>
    <message>
        <source>standard input</source>
        <translation>entrée standard</translation>
    </message>
    <message>
        <source>which FORMAT?</source>
        <translation>quel FORMAT&#xa0;?</translation>
    </message>
    <message>
        <source>unknown option %1</source>
        <translation>option inconnue %1</translation>
    </message>
    <message>
        <source>unknown format %1</source>
        <translation>format inconnu %1</translation>
    </message>
    <message>
        <source>one FILE at a time, not %1</source>
        <translation>un seul FILE à la fois, pas %1</translation>
    </message>
    <message>
        <source>a device like %1</source>
        <translation>un périphérique comme %1</translation>
    </message>
    <message>
        <source>flags like %1</source>
        <translation>des indicateurs comme %1</translation>
    </message>
    <message>
        <source>the roles behind %1 or %2</source>
        <translation>les rôles après %1 ou %2</translation>
    </message>
    <message>
        <source>the disk states behind %1 or %2</source>
        <translation>les états des disques après %1 ou %2</translation>
    </message>
    <message>
        <source>a counter like %1</source>
        <translation>un compteur comme %1</translation>
    </message>
    <message>
        <source>the unit %1</source>
        <translation>l’unité %1</translation>
    </message>
    <message>
        <source>amounts like %1</source>
        <translation>des quantités comme %1</translation>
    </message>
    <message>
        <source>a percentage like %1</source>
        <translation>un pourcentage comme %1</translation>
    </message>
    <message>
        <source>%1 or %2</source>
        <translation>%1 ou %2</translation>
    </message>
    <message>
        <source>a guest as %1</source>
        <translation>une VM sous la forme %1</translation>
    </message>
    <message>
        <source>an object “%1”</source>
        <translation>un objet «&#xa0;%1&#xa0;»</translation>
    </message>
    <message>
        <source>The connection to the machine was lost</source>
        <translation>La connexion à la machine est perdue</translation>
    </message>
    <message>
        <source>No answer within %1</source>
        <translation>Pas de réponse en %1</translation>
    </message>
    <message>
        <source>No answer</source>
        <translation>Pas de réponse</translation>
    </message>
    <message>
        <source>The machine&apos;s answer cannot be understood; asking it anew</source>
        <translation>La réponse de la machine est incompréhensible&#xa0;; elle est interrogée à nouveau</translation>
    </message>
    <message>
        <source>The machine cannot be asked: %1</source>
        <translation>La machine ne peut pas être interrogée&#xa0;: %1</translation>
    </message>
    <message>
        <source>The answer to the look-around is cut</source>
        <translation>La réponse au premier inventaire est tronquée</translation>
    </message>
    <message>
        <source>The machine has no `timeout` command, so nothing is asked that could not be ended</source>
        <translation>La machine n’a pas de commande `timeout`&#xa0;: rien n’est demandé qui ne pourrait être interrompu</translation>
    </message>
    <message>
        <source>The machine answered something that was not asked</source>
        <translation>La machine a répondu à une question qui n’était pas posée</translation>
    </message>
    <message>
        <source>The output is larger than %1</source>
        <translation>La sortie dépasse %1</translation>
    </message>
    <message>
        <source>The channel to the machine was closed</source>
        <translation>Le canal vers la machine a été fermé</translation>
    </message>
    <message>
        <source>The recording cannot be written: %1</source>
        <translation>L’enregistrement ne peut pas être écrit&#xa0;: %1</translation>
    </message>
    <message>
        <source>This is no recording</source>
        <translation>Ce n’est pas un enregistrement</translation>
    </message>
    <message>
        <source>This recording is of a newer release</source>
        <translation>Cet enregistrement vient d’une version plus récente</translation>
    </message>
    <message>
        <source>observe a cluster once and say how it is</source>
        <translation>observer un cluster une fois et dire comment il va</translation>
    </message>
    <message>
        <source>CLUSTER is the name of a saved cluster or the file of its profile. --watch goes on and prints one JSON line a change. Exit status 0: healthy, 1: not.</source>
        <translation>CLUSTER est le nom d’un cluster enregistré ou le fichier de son profil. --watch continue et écrit une ligne JSON par changement. Code de sortie 0&#xa0;: sain, 1&#xa0;: non.</translation>
    </message>
    <message>
        <source>one CLUSTER at a time, not %1</source>
        <translation>un seul CLUSTER à la fois, pas %1</translation>
    </message>
    <message>
        <source>which CLUSTER?</source>
        <translation>quel CLUSTER&#xa0;?</translation>
    </message>
    <message>
        <source>%1: the host key %2 is not known yet; connect once with the window to compare it</source>
        <translation>%1&#xa0;: la clé d’hôte %2 n’est pas encore connue&#xa0;; connectez-vous une fois avec la fenêtre pour la comparer</translation>
    </message>
    <message>
        <source>%1: a password is asked for; use a key, an agent, or let the window remember it</source>
        <translation>%1&#xa0;: un mot de passe est demandé&#xa0;; utilisez une clé, un agent, ou laissez la fenêtre le retenir</translation>
    </message>
    <message>
        <source>no cluster is called %1</source>
        <translation>aucun cluster ne s’appelle %1</translation>
    </message>
    <message>
        <source>no answer since %1</source>
        <translation>sans réponse depuis %1</translation>
    </message>
    <message>
        <source>cannot be reached</source>
        <translation>injoignable</translation>
    </message>
    <message>
        <source>waits for an answer</source>
        <translation>attend une réponse de l’opérateur</translation>
    </message>
    <message>
        <source>power on</source>
        <translation>allumé</translation>
    </message>
    <message>
        <source>power off</source>
        <translation>éteint</translation>
    </message>
    <message>
        <source>power unknown</source>
        <translation>alimentation inconnue</translation>
    </message>
    <message>
        <source>quorum unknown</source>
        <translation>quorum inconnu</translation>
    </message>
    <message numerus="yes">
        <source>quorate, %1 of %n vote(s)</source>
        <translation>
            <numerusform>quorum atteint, %1&#xa0;vote sur&#xa0;%n</numerusform>
            <numerusform>quorum atteint, %1 des&#xa0;%n votes</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>no quorum, %1 of %n vote(s)</source>
        <translation>
            <numerusform>sans quorum, %1&#xa0;vote sur&#xa0;%n</numerusform>
            <numerusform>sans quorum, %1 des&#xa0;%n votes</numerusform>
        </translation>
    </message>
    <message>
        <source>There is a quorum disk, but no iSCSI session tells where its server is.</source>
        <translation>Il y a un disque de quorum, mais aucune session iSCSI ne dit où est son serveur.</translation>
    </message>
    <message>
        <source>cluster.conf names no fence device with an address.</source>
        <translation>cluster.conf ne nomme aucun équipement de fencing avec une adresse.</translation>
    </message>
    <message>
        <source>Fence devices: %1. Their passwords are read from cluster.conf and kept in memory only.</source>
        <translation>Équipements de fencing&#xa0;: %1. Leurs mots de passe sont lus dans cluster.conf et gardés en mémoire seulement.</translation>
    </message>
    <message>
        <source>Line %1 of the known hosts file cannot be understood</source>
        <translation>La ligne %1 du fichier des hôtes connus n’est pas compréhensible</translation>
    </message>
    <message>
        <source>%1 cannot be written</source>
        <translation>%1 ne peut pas être écrit</translation>
    </message>
    <message>
        <source>%1 cannot be read</source>
        <translation>%1 ne peut pas être lu</translation>
    </message>
    <message>
        <source>The SSH server declined to start the command</source>
        <translation>Le serveur SSH a refusé de lancer la commande</translation>
    </message>
    <message>
        <source>The connection was closed</source>
        <translation>La connexion a été fermée</translation>
    </message>
    <message>
        <source>%1 is there but nothing listens on port %2 (connection refused)</source>
        <translation>%1 est là, mais rien n’écoute sur le port %2 (connexion refusée)</translation>
    </message>
    <message>
        <source>There is no route to %1</source>
        <translation>Il n’y a pas de route vers %1</translation>
    </message>
    <message>
        <source>No answer from %1, port %2</source>
        <translation>Pas de réponse de %1, port %2</translation>
    </message>
    <message>
        <source>%1, port %2 cannot be reached</source>
        <translation>%1, port %2, est injoignable</translation>
    </message>
    <message>
        <source>The SSH library refused its settings</source>
        <translation>La bibliothèque SSH a refusé ses réglages</translation>
    </message>
    <message>
        <source>What answers on %1, port %2 is no SSH server</source>
        <translation>Ce qui répond sur %1, port %2, n’est pas un serveur SSH</translation>
    </message>
    <message>
        <source>The SSH server on %1, port %2 does not answer</source>
        <translation>Le serveur SSH sur %1, port %2, ne répond pas</translation>
    </message>
    <message>
        <source>%1, port %2 closed the connection before the SSH greeting</source>
        <translation>%1, port %2, a fermé la connexion avant le salut SSH</translation>
    </message>
    <message>
        <source>%1 offers only old algorithms; to connect all the same, allow old algorithms for this machine</source>
        <translation>%1 ne propose que d’anciens algorithmes&#xa0;; pour se connecter tout de même, autorisez les anciens algorithmes pour cette machine</translation>
    </message>
    <message>
        <source>%1 and this program have no algorithm in common</source>
        <translation>%1 et ce programme n’ont aucun algorithme en commun</translation>
    </message>
    <message>
        <source>%1 closed the connection during the key exchange</source>
        <translation>%1 a fermé la connexion pendant l’échange de clés</translation>
    </message>
    <message>
        <source>The server&apos;s host key cannot be read</source>
        <translation>La clé d’hôte du serveur ne peut pas être lue</translation>
    </message>
    <message>
        <source>The host key of %1 was not accepted</source>
        <translation>La clé d’hôte de %1 n’a pas été acceptée</translation>
    </message>
    <message>
        <source>The login on %1 was given up</source>
        <translation>La connexion à %1 a été abandonnée</translation>
    </message>
    <message>
        <source>%1 closed the connection during the login</source>
        <translation>%1 a fermé la connexion pendant l’authentification</translation>
    </message>
    <message>
        <source>Not connected</source>
        <translation>Non connecté</translation>
    </message>
    <message>
        <source>The jump host %1 opens no way to %2, port %3</source>
        <translation>Le rebond %1 n’ouvre pas de chemin vers %2, port %3</translation>
    </message>
    <message>
        <source>The name %1 cannot be resolved</source>
        <translation>Le nom %1 n’est pas résolu</translation>
    </message>
    <message>
        <source>The command did not end within %1</source>
        <translation>La commande n’a pas fini en %1</translation>
    </message>
    <message>
        <source>The connection to %1 was lost</source>
        <translation>La connexion à %1 a été perdue</translation>
    </message>
    <message>
        <source>%1 has not answered for %2</source>
        <translation>%1 ne répond plus depuis %2</translation>
    </message>
    <message>
        <source>Cancelled</source>
        <translation>Annulé</translation>
    </message>
    <message>
        <source>The command printed more than %1</source>
        <translation>La commande a écrit plus de %1</translation>
    </message>
    <message>
        <source>the file of a guest and a line of it</source>
        <translation>le fichier d’une VM et une de ses lignes</translation>
    </message>
    <message>
        <source>The guests&apos; files cannot be read on %1</source>
        <translation>Les fichiers des VM ne peuvent pas être lus sur %1</translation>
    </message>
    <message>
        <source>binome-lab&apos;s answer is not its JSON</source>
        <translation>la réponse de binome-lab n’est pas son JSON</translation>
    </message>
    <message>
        <source>%1 found that the copies never were one: one side needs a full sync, discarding its changes does not help</source>
        <translation>%1 constate que les deux copies n’ont aucune origine commune&#xa0;: un côté demande une synchronisation complète, sacrifier ses écritures n’y change rien</translation>
    </message>
    <message>
        <source>%1 refused the peer&apos;s shared secret: compare the configuration of both sides</source>
        <translation>%1 a refusé le secret partagé de l’autre côté&#xa0;: comparer les configurations des deux côtés</translation>
    </message>
    <message>
        <source>split brain: both sides went on from a common generation of the data</source>
        <translation>split-brain&#xa0;: les deux côtés ont continué à partir d’une génération commune des données</translation>
    </message>
    <message>
        <source>the sides have no generation of the data in common</source>
        <translation>les deux côtés n’ont aucune génération de données en commun</translation>
    </message>
    <message>
        <source>disconnected on %1 by an administrator</source>
        <translation>déconnectée sur %1 par un administrateur</translation>
    </message>
    <message>
        <source>StandAlone, and nothing tells why: a split brain, a disconnect, a wrong secret or unrelated data</source>
        <translation>StandAlone, et rien ne dit pourquoi&#xa0;: split-brain, déconnexion, mauvais secret ou données sans lien</translation>
    </message>
    <message>
        <source>the peer is not reached over the replication link</source>
        <translation>l’autre côté n’est pas joint par le lien de réplication</translation>
    </message>
    <message>
        <source>%1 allows two Primary sides without DRBD&apos;s own fencing: when the replication link fails both go on writing (fencing resource-and-stonith with a tested fence-peer handler stops that)</source>
        <translation>%1 autorise le double primaire sans fencing DRBD&#xa0;: quand le lien de réplication tombe, les deux continuent d’écrire (fencing resource-and-stonith avec un fence-peer testé l’empêche)</translation>
    </message>
    <message>
        <source>%1 allows two Primary sides with protocol %2: only protocol C keeps both copies equal</source>
        <translation>%1 permet deux côtés Primary avec le protocole %2&#xa0;: seul le protocole C garde les deux copies identiques</translation>
    </message>
    <message>
        <source>%1 resolves a split brain of two Primary sides by itself (after-sb-2pri %2): writes are lost without a question</source>
        <translation>%1 résout seule un split-brain de deux côtés Primary (after-sb-2pri %2)&#xa0;: des écritures sont perdues sans question</translation>
    </message>
    <message>
        <source>A node that boots alone waits for the peer of %1 for ever: keep a console that needs no network, such as serial over LAN</source>
        <translation>Un nœud qui démarre seul attend sans fin l’autre côté de %1&#xa0;: garder une console qui se passe du réseau, telle que Serial over LAN</translation>
    </message>
    <message>
        <source>%1 is the only resource and guests run on both nodes: after a split brain either choice loses writes. Two resources, one a home node, have a clear side each</source>
        <translation>%1 est la seule ressource et des VM tournent sur les deux nœuds&#xa0;: après un split-brain, chaque choix perd des écritures. Deux ressources, une par nœud d’origine, ont chacune un côté évident</translation>
    </message>
    <message>
        <source>%1 is configured differently on %2 and %3</source>
        <translation>%1 n’a pas la même configuration sur %2 et %3</translation>
    </message>
    <message>
        <source>protocol A: a write is done once it is on the way; the last ones can be lost with a node</source>
        <translation>protocole A&#xa0;: une écriture est acquise dès qu’elle est partie&#xa0;; les dernières peuvent être perdues avec un nœud</translation>
    </message>
    <message>
        <source>protocol B: a write is done once the peer has it in memory</source>
        <translation>protocole B&#xa0;: une écriture est acquise quand l’autre côté l’a en mémoire</translation>
    </message>
    <message>
        <source>protocol C: a write is done once both disks have it</source>
        <translation>protocole C&#xa0;: une écriture est acquise quand les deux disques l’ont</translation>
    </message>
    <message>
        <source>split brain, no side Primary: they stay apart</source>
        <translation>split-brain, aucun côté Primary&#xa0;: ils restent séparés</translation>
    </message>
    <message>
        <source>split brain, no side Primary: a side that wrote nothing follows the other; if both wrote they stay apart</source>
        <translation>split-brain, aucun côté Primary&#xa0;: un côté qui n’a rien écrit suit l’autre&#xa0;; si les deux ont écrit, ils restent séparés</translation>
    </message>
    <message>
        <source>split brain, no side Primary: the side that wrote less loses its writes without a question</source>
        <translation>split-brain, aucun côté Primary&#xa0;: le côté qui a le moins écrit perd ses écritures sans question</translation>
    </message>
    <message>
        <source>split brain, no side Primary: the side that was Primary last loses its writes without a question</source>
        <translation>split-brain, aucun côté Primary&#xa0;: le dernier devenu Primary perd ses écritures sans question</translation>
    </message>
    <message>
        <source>split brain, no side Primary: the side that was Primary first loses its writes without a question</source>
        <translation>split-brain, aucun côté Primary&#xa0;: le premier devenu Primary perd ses écritures sans question</translation>
    </message>
    <message>
        <source>split brain, one side Primary: they stay apart</source>
        <translation>split-brain, un côté Primary&#xa0;: ils restent séparés</translation>
    </message>
    <message>
        <source>split brain, one side Primary: the Secondary loses its writes if the rule without Primary says so too</source>
        <translation>split-brain, un côté Primary&#xa0;: le Secondary perd ses écritures si la règle sans Primary le dit aussi</translation>
    </message>
    <message>
        <source>split brain, one side Primary: the Secondary loses its writes without a question</source>
        <translation>split-brain, un côté Primary&#xa0;: le Secondary perd ses écritures sans question</translation>
    </message>
    <message>
        <source>split brain, one side Primary: the loser&apos;s handler is called, which usually reboots the node</source>
        <translation>split-brain, un côté Primary&#xa0;: le handler du perdant est appelé, en général il redémarre le nœud</translation>
    </message>
    <message>
        <source>split brain, both sides Primary: they stay apart</source>
        <translation>split-brain, deux côtés Primary&#xa0;: ils restent séparés</translation>
    </message>
    <message>
        <source>split brain, both sides Primary: the loser&apos;s handler is called, which usually reboots the node</source>
        <translation>split-brain, deux côtés Primary&#xa0;: le handler du perdant est appelé, en général il redémarre le nœud</translation>
    </message>
    <message>
        <source>no fencing: after a failed link both sides go on writing</source>
        <translation>pas de fencing&#xa0;: après une panne du lien, les deux côtés continuent d’écrire</translation>
    </message>
    <message>
        <source>fencing: the handler marks the peer&apos;s copy Outdated, the writes go on meanwhile</source>
        <translation>fencing&#xa0;: le handler marque la copie de l’autre côté Outdated, les écritures continuent pendant ce temps</translation>
    </message>
    <message>
        <source>fencing: writes wait until the handler has fenced the peer</source>
        <translation>fencing&#xa0;: les écritures attendent que le handler ait fencé l’autre nœud</translation>
    </message>
    <message>
        <source>an error of the disk drops it: the node goes on with the peer&apos;s copy</source>
        <translation>une erreur du disque l’écarte&#xa0;: le nœud continue avec la copie de l’autre côté</translation>
    </message>
    <message>
        <source>an error of the disk is handed on to the guest</source>
        <translation>une erreur du disque est transmise à la VM</translation>
    </message>
    <message>
        <source>an error of the disk calls the local-io-error handler</source>
        <translation>une erreur du disque appelle le handler local-io-error</translation>
    </message>
    <message>
        <source>at boot the node waits for its peer for ever</source>
        <translation>au démarrage, le nœud attend l’autre sans fin</translation>
    </message>
    <message>
        <source>at boot both sides become Primary</source>
        <translation>au démarrage, les deux côtés passent Primary</translation>
    </message>
    <message>
        <source>protocol %1</source>
        <translation>protocole %1</translation>
    </message>
    <message>
        <source>split brain, no side Primary: %1</source>
        <translation>split-brain, aucun côté Primary&#xa0;: %1</translation>
    </message>
    <message>
        <source>split brain, one side Primary: %1</source>
        <translation>split-brain, un côté Primary&#xa0;: %1</translation>
    </message>
    <message>
        <source>split brain, both sides Primary: %1</source>
        <translation>split-brain, deux côtés Primary&#xa0;: %1</translation>
    </message>
    <message>
        <source>fencing: %1</source>
        <translation>fencing&#xa0;: %1</translation>
    </message>
    <message>
        <source>an error of the disk: %1</source>
        <translation>une erreur du disque&#xa0;: %1</translation>
    </message>
    <message>
        <source>resync at %1 a second</source>
        <translation>resynchronisation à %1 par seconde</translation>
    </message>
    <message>
        <source>the rate is controlled, planning %1 tenths of a second ahead (0: fixed)</source>
        <translation>débit régulé, avec %1 dixièmes de seconde d’avance (0&#xa0;: fixe)</translation>
    </message>
    <message>
        <source>while guests write the resync is held at %1 a second</source>
        <translation>tant que des VM écrivent, la resynchronisation est tenue à %1 par seconde</translation>
    </message>
    <message>
        <source>resync at %1 a second at most</source>
        <translation>resynchronisation à %1 par seconde au plus</translation>
    </message>
    <message>
        <source>at boot the node waits %1 s for its peer</source>
        <translation>au démarrage, le nœud attend l’autre %1&#xa0;s</translation>
    </message>
    <message>
        <source>at boot after having been alone it waits %1 s</source>
        <translation>au démarrage, après avoir été seul, il attend %1&#xa0;s</translation>
    </message>
    <message>
        <source>at boot %1 becomes Primary</source>
        <translation>au démarrage, %1 passe Primary</translation>
    </message>
    <message>
        <source>both sides may be Primary at once</source>
        <translation>les deux côtés peuvent être Primary en même temps</translation>
    </message>
    <message>
        <source>one side alone may be Primary</source>
        <translation>un seul côté peut être Primary</translation>
    </message>
    <message>
        <source>%1 more to copy: new writes were added</source>
        <translation>%1 de plus à copier&#xa0;: de nouvelles écritures se sont ajoutées</translation>
    </message>
    <message>
        <source>later than said by %1: the rate is %2 now</source>
        <translation>plus tard que prévu de %1&#xa0;: le débit est maintenant de %2</translation>
    </message>
    <message>
        <source>sooner than said by %1: the rate is %2 now</source>
        <translation>plus tôt que prévu de %1&#xa0;: le débit est maintenant de %2</translation>
    </message>
    <message>
        <source>for a reason that DRBD does not tell</source>
        <translation>pour une raison que DRBD ne dit pas</translation>
    </message>
    <message>
        <source>the replication link is down</source>
        <translation>le lien de réplication est coupé</translation>
    </message>
    <message>
        <source>paused on this side (pause-sync)</source>
        <translation>mise en pause de ce côté (pause-sync)</translation>
    </message>
    <message>
        <source>paused on the other side (pause-sync)</source>
        <translation>mise en pause de l’autre côté (pause-sync)</translation>
    </message>
    <message>
        <source>another resource goes first (resync-after)</source>
        <translation>une autre ressource passe d’abord (resync-after)</translation>
    </message>
    <message>
        <source>its input and output are suspended</source>
        <translation>ses entrées-sorties sont suspendues</translation>
    </message>
    <message>
        <source>held at c-min-rate while the guests write</source>
        <translation>tenue à c-min-rate tant que les VM écrivent</translation>
    </message>
    <message>
        <source>the replication link is congested</source>
        <translation>le lien de réplication est saturé</translation>
    </message>
    <message>
        <source>the disk is congested</source>
        <translation>le disque est saturé</translation>
    </message>
    <message>
        <source>a semicolon or a brace</source>
        <translation>un point-virgule ou une accolade</translation>
    </message>
    <message>
        <source>a closing brace</source>
        <translation>une accolade fermante</translation>
    </message>
    <message>
        <source>a closing quote in the line</source>
        <translation>un guillemet fermant dans la ligne</translation>
    </message>
    <message>
        <source>the name of the section</source>
        <translation>le nom de la section</translation>
    </message>
    <message>
        <source>fewer sections</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>moins de sections</translation>
    </message>
    <message>
        <source>a resource that is not described yet</source>
        <translation>une ressource qui n’est pas encore décrite</translation>
    </message>
    <message>
        <source>global, common, resource NAME or include</source>
        <translation>global, common, resource NOM ou include</translation>
    </message>
    <message>
        <source>volume and its number</source>
        <translation>volume et son numéro</translation>
    </message>
    <message>
        <source>the name of a node</source>
        <translation>le nom d’un nœud</translation>
    </message>
    <message>
        <source>no closing brace</source>
        <translation>pas d’accolade fermante</translation>
    </message>
    <message>
        <source>fewer options</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>moins d’options</translation>
    </message>
    <message>
        <source>fewer includes</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>moins d’inclusions</translation>
    </message>
    <message>
        <source>the name of a resource</source>
        <translation>le nom d’une ressource</translation>
    </message>
    <message>
        <source>four generation identifiers</source>
        <translation>quatre identifiants de génération</translation>
    </message>
    <message>
        <source>now EPOCH OFFSET UPTIME</source>
        <translation>now EPOCH OFFSET UPTIME</translation>
    </message>
    <message>
        <source>The configuration of DRBD cannot be read on %1</source>
        <translation>La configuration de DRBD ne peut pas être lue sur %1</translation>
    </message>
    <message>
        <source>drbdadm cannot tell the data generations of %1</source>
        <translation>drbdadm ne peut pas dire les générations de données de %1</translation>
    </message>
    <message>
        <source>The kernel log of %1 cannot be read</source>
        <translation>Le journal du noyau de %1 ne peut pas être lu</translation>
    </message>
    <message>
        <source>%1 cannot be read: %2</source>
        <translation>%1 ne peut pas être lu&#xa0;: %2</translation>
    </message>
    <message>
        <source>The history is not open</source>
        <translation>L’historique n’est pas ouvert</translation>
    </message>
    <message>
        <source>Another console keeps the history of this cluster</source>
        <translation>Une autre console tient l’historique de ce cluster</translation>
    </message>
    <message>
        <source>The history cannot be kept: %1</source>
        <translation>L’historique ne peut pas être tenu&#xa0;: %1</translation>
    </message>
    <message>
        <source>The history is of a newer release</source>
        <translation>L’historique vient d’une version plus récente</translation>
    </message>
    <message>
        <source>split brain: %1 refused the peer, each side has gone its own way</source>
        <translation>split-brain&#xa0;: %1 a refusé l’autre côté, chacun a continué seul</translation>
    </message>
    <message>
        <source>no process on the nodes that answer</source>
        <translation>aucun processus sur les nœuds qui répondent</translation>
    </message>
    <message numerus="yes">
        <source>%n guest(s) do not run</source>
        <translation>
            <numerusform>%n&#xa0;VM ne tourne pas</numerusform>
            <numerusform>%n&#xa0;VM ne tournent pas</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Not known whether %n guest(s) run</source>
        <translation>
            <numerusform>On ne sait pas si %n&#xa0;VM tourne</numerusform>
            <numerusform>On ne sait pas si %n&#xa0;VM tournent</numerusform>
        </translation>
    </message>
    <message>
        <source>not replicating, %1 does not answer</source>
        <translation>réplication arrêtée, %1 ne répond pas</translation>
    </message>
    <message>
        <source>split brain: %1 only on %2, %3 does not answer</source>
        <translation>split-brain&#xa0;: %1 seulement sur %2, %3 ne répond pas</translation>
    </message>
    <message>
        <source>a shorter word</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>un mot plus court</translation>
    </message>
    <message>
        <source>Another action runs on this cluster: %1</source>
        <translation>Une autre action est en cours sur ce cluster&#xa0;:&#xa0;%1</translation>
    </message>
    <message>
        <source>%1 is not connected: nothing was sent to it</source>
        <translation>%1 n’est pas connecté&#xa0;: rien ne lui a été envoyé</translation>
    </message>
    <message>
        <source>The time allowed for this step is over</source>
        <translation>Le temps accordé à cette étape est écoulé</translation>
    </message>
    <message>
        <source>What was typed is not “%1”</source>
        <translation>Ce qui a été saisi n’est pas «&#xa0;%1&#xa0;»</translation>
    </message>
    <message>
        <source>A reason has to be given</source>
        <translation>Une raison doit être donnée</translation>
    </message>
    <message>
        <source>The machines could not be asked again: nothing was sent</source>
        <translation>Les machines n’ont pas pu être interrogées à nouveau&#xa0;: rien n’a été envoyé</translation>
    </message>
    <message>
        <source>The cluster changed since the plan was shown: nothing was sent</source>
        <translation>Le cluster a changé depuis l’affichage du plan&#xa0;: rien n’a été envoyé</translation>
    </message>
    <message>
        <source>The plan is blocked: nothing was sent</source>
        <translation>Le plan est bloqué&#xa0;: rien n’a été envoyé</translation>
    </message>
    <message>
        <source>The machines could not be asked afterwards</source>
        <translation>Les machines n’ont pas pu être interrogées ensuite</translation>
    </message>
    <message>
        <source>no higher config_version than %1 is possible</source>
        <translation>aucun config_version supérieur à %1 n’est possible</translation>
    </message>
    <message>
        <source>%1 is not seen in the quorate cluster: it takes the new file when it joins again</source>
        <translation>%1 n’est pas vu dans le cluster qui a le quorum&#xa0;: il prendra le nouveau fichier quand il le rejoindra</translation>
    </message>
    <message>
        <source>No node is known to be quorate: /etc/pve is read-only without quorum, nothing can be written. Bring quorum back first; when the file itself stops cman, the rescue is the way</source>
        <translation>Aucun nœud connu n’a le quorum&#xa0;: sans quorum, /etc/pve est en lecture seule et rien ne peut être écrit. Rétablissez d’abord le quorum&#xa0;; si c’est le fichier lui-même qui arrête cman, la voie est le sauvetage</translation>
    </message>
    <message>
        <source>Not known: which cluster.conf is the committed one now</source>
        <translation>Inconnu&#xa0;: quel cluster.conf est le fichier validé en ce moment</translation>
    </message>
    <message>
        <source>cluster.conf on %1 is no longer the one that was opened: somebody else changed it</source>
        <translation>cluster.conf sur %1 n’est plus celui qui a été ouvert&#xa0;: quelqu’un d’autre l’a modifié</translation>
    </message>
    <message>
        <source>There is nothing to change</source>
        <translation>Il n’y a rien à changer</translation>
    </message>
    <message>
        <source>The file is larger than %1, pmxcfs&apos;s limit</source>
        <translation>Le fichier dépasse %1, la limite de pmxcfs</translation>
    </message>
    <message>
        <source>The file is of the cluster %1, this one is %2: a running cluster cannot be renamed</source>
        <translation>Le fichier est celui du cluster %1, celui-ci est %2&#xa0;: on ne renomme pas un cluster en marche</translation>
    </message>
    <message>
        <source>Compare the files on %1 with what was opened</source>
        <translation>Comparer les fichiers de %1 à ce qui a été ouvert</translation>
    </message>
    <message>
        <source>%1 on %2 was changed by somebody else since it was opened: nothing was written</source>
        <translation>%1 sur %2 a été modifié par quelqu’un d’autre depuis son ouverture&#xa0;: rien n’a été écrit</translation>
    </message>
    <message>
        <source>%1 on %2 holds somebody else&apos;s change that is not activated: nothing was written</source>
        <translation>%1 sur %2 contient la modification de quelqu’un d’autre, pas encore activée&#xa0;: rien n’a été écrit</translation>
    </message>
    <message>
        <source>%1 on %2 does not hold what was written</source>
        <translation>%1 sur %2 ne contient pas ce qui a été écrit</translation>
    </message>
    <message>
        <source>Write version %1 beside, as cluster.conf.new</source>
        <translation>Écrire la version %1 à côté, dans cluster.conf.new</translation>
    </message>
    <message>
        <source>%1 does not accept the file: %2</source>
        <translation>%1 n’accepte pas le fichier&#xa0;: %2</translation>
    </message>
    <message>
        <source>Let %1 validate it</source>
        <translation>La faire valider par %1</translation>
    </message>
    <message>
        <source>%1 on %2 was replaced meanwhile</source>
        <translation>%1 sur %2 a été remplacé entre-temps</translation>
    </message>
    <message>
        <source>Activate version %1</source>
        <translation>Activer la version %1</translation>
    </message>
    <message>
        <source>%1 on %2 is not the new file</source>
        <translation>%1 sur %2 n’est pas le nouveau fichier</translation>
    </message>
    <message>
        <source>%1 still runs version %2: see its syslog for the reason, then type “cman_tool version -r” there</source>
        <translation>%1 utilise encore la version %2&#xa0;: voyez la raison dans son syslog, puis tapez-y «&#xa0;cman_tool version -r&#xa0;»</translation>
    </message>
    <message>
        <source>See that %1 has it and runs version %2</source>
        <translation>Vérifier que %1 l’a et utilise la version %2</translation>
    </message>
    <message>
        <source>%1 on %2 is not the new file: pmxcfs there did not copy it, see its syslog</source>
        <translation>%1 sur %2 n’est pas le nouveau fichier&#xa0;: pmxcfs ne l’y a pas copié, voyez son syslog</translation>
    </message>
    <message>
        <source>Activate version %1 of cluster.conf</source>
        <translation>Activer la version %1 de cluster.conf</translation>
    </message>
    <message>
        <source>“%1” failed on %2: %3</source>
        <translation>«&#xa0;%1&#xa0;» a échoué sur %2&#xa0;: %3</translation>
    </message>
    <message>
        <source>note</source>
        <translation>remarque</translation>
    </message>
    <message>
        <source>error</source>
        <translation>erreur</translation>
    </message>
    <message>
        <source>blocker</source>
        <translation>bloquant</translation>
    </message>
    <message>
        <source>Refused: nothing was sent.</source>
        <translation>Refusé&#xa0;: rien n’a été envoyé.</translation>
    </message>
    <message>
        <source>Cancelled before the point of no return.</source>
        <translation>Annulé avant le point de non-retour.</translation>
    </message>
    <message>
        <source>Failed.</source>
        <translation>Échec.</translation>
    </message>
    <message>
        <source>Not confirmed: it was sent, and what it should do is not seen.</source>
        <translation>Non confirmé&#xa0;: c’est envoyé, mais l’effet attendu n’est pas constaté.</translation>
    </message>
    <message>
        <source>Not known how it ended.</source>
        <translation>On ne sait pas comment cela s’est terminé.</translation>
    </message>
    <message>
        <source>Why?</source>
        <translation>Pourquoi&#xa0;?</translation>
    </message>
    <message>
        <source>Type %1 to do it:</source>
        <translation>Tapez %1 pour le faire&#xa0;:</translation>
    </message>
    <message>
        <source>yes</source>
        <translation>oui</translation>
    </message>
    <message>
        <source>Type “%1” to do it:</source>
        <translation>Tapez «&#xa0;%1&#xa0;» pour le faire&#xa0;:</translation>
    </message>
    <message>
        <source>this needs --reason TEXT, for the journal</source>
        <translation>il faut --reason TEXTE, pour le journal</translation>
    </message>
    <message>
        <source>touches: %1</source>
        <translation>concerne&#xa0;: %1</translation>
    </message>
    <message>
        <source>no way back from here</source>
        <translation>point de non-retour</translation>
    </message>
    <message>
        <source>one CLUSTER and one FILE are needed</source>
        <translation>il faut un CLUSTER et un FILE</translation>
    </message>
    <message>
        <source>conf does what?</source>
        <translation>conf fait quoi&#xa0;?</translation>
    </message>
    <message>
        <source>Binôme ended in the middle of it (found at start): look at the cluster for what it did</source>
        <translation>Binôme s’est arrêté au milieu (constaté au démarrage)&#xa0;: regardez sur le cluster ce qui a été fait</translation>
    </message>
    <message>
        <source>An observer changes nothing</source>
        <translation>Un observateur ne change rien</translation>
    </message>
    <message>
        <source>Only an administrator may do this</source>
        <translation>Seul un administrateur peut faire cela</translation>
    </message>
    <message>
        <source>%1 could not be told that an action runs: another console could act</source>
        <translation>%1 n’a pas pu être prévenu qu’une action est en cours&#xa0;: une autre console pourrait agir</translation>
    </message>
    <message>
        <source>%1 acts on this cluster since %2, as %3 says: nothing was sent</source>
        <translation>%1 agit sur ce cluster depuis&#xa0;%2, d’après&#xa0;%3&#xa0;: rien n’a été envoyé</translation>
    </message>
    <message>
        <source>Another Binôme acts on this cluster (process %1 on %2): nothing was sent</source>
        <translation>Un autre Binôme agit sur ce cluster (processus&#xa0;%1 sur&#xa0;%2)&#xa0;: rien n’a été envoyé</translation>
    </message>
    <message>
        <source>The lock file cannot be written: %1</source>
        <translation>Le fichier de verrou ne peut pas être écrit&#xa0;:&#xa0;%1</translation>
    </message>
    <message>
        <source>The journal cannot be written: %1</source>
        <translation>Le journal ne peut pas être écrit&#xa0;:&#xa0;%1</translation>
    </message>
    <message>
        <source>The journal is of a newer release</source>
        <translation>Le journal vient d’une version plus récente</translation>
    </message>
    <message>
        <source>Line %1 of the journal is missing</source>
        <translation>La ligne&#xa0;%1 du journal manque</translation>
    </message>
    <message>
        <source>Line %1 of the journal was changed</source>
        <translation>La ligne&#xa0;%1 du journal a été modifiée</translation>
    </message>
    <message>
        <source>elements are nested more than %1 deep</source>
        <translation>les éléments sont imbriqués sur plus de %1 niveaux</translation>
    </message>
    <message>
        <source>set %1 to %2</source>
        <translation>mettre %1 à %2</translation>
    </message>
    <message>
        <source>remove %1</source>
        <translation>supprimer %1</translation>
    </message>
    <message>
        <source>no daemon can read such a file; one that is active already stops cman at its next start</source>
        <translation>aucun démon ne sait lire un tel fichier&#xa0;; déjà actif, il empêche le prochain démarrage de cman</translation>
    </message>
    <message>
        <source>no fence device is called “%1”</source>
        <translation>aucun équipement de fencing ne s’appelle «&#xa0;%1&#xa0;»</translation>
    </message>
    <message>
        <source>the method fails, and the configuration does not validate</source>
        <translation>la méthode échoue, et la configuration n’est pas validée</translation>
    </message>
    <message>
        <source>the method “%1” has no device</source>
        <translation>la méthode «&#xa0;%1&#xa0;» n’a aucun équipement</translation>
    </message>
    <message>
        <source>it fails each time it is tried</source>
        <translation>elle échoue à chaque essai</translation>
    </message>
    <message>
        <source>%1 cannot be fenced: no method names a device that is there</source>
        <translation>%1 ne peut pas être fencé&#xa0;: aucune méthode ne nomme un équipement existant</translation>
    </message>
    <message>
        <source>when it fails, fenced tries for ever, and no guest is started elsewhere until somebody types fence_ack_manual</source>
        <translation>s’il tombe, fenced essaie sans fin, et aucune VM ne démarre ailleurs tant que personne ne tape fence_ack_manual</translation>
    </message>
    <message>
        <source>%1 can be fenced in one way only, by %2</source>
        <translation>%1 ne peut être fencé que d’une façon, par %2</translation>
    </message>
    <message>
        <source>a BMC loses its power with its server: then the fence cannot succeed and the guests stay down; a switched power strip as second method would</source>
        <translation>une carte IPMI perd son alimentation avec son serveur&#xa0;: le fencing ne peut alors pas réussir et les VM restent arrêtées&#xa0;; avec un PDU en seconde méthode, il réussirait</translation>
    </message>
    <message>
        <source>fence_manual fences nothing</source>
        <translation>fence_manual ne fence rien</translation>
    </message>
    <message>
        <source>it waits for a person; the agent is gone since cluster 3</source>
        <translation>il attend une personne&#xa0;; l’agent a disparu depuis cluster 3</translation>
    </message>
    <message>
        <source>method “cycle” may report success before the node is off</source>
        <translation>la méthode «&#xa0;cycle&#xa0;» peut annoncer un succès avant que le nœud soit éteint</translation>
    </message>
    <message>
        <source>guests start on the other node while the first still writes; “onoff” looks whether it is off</source>
        <translation>les VM démarrent sur l’autre nœud alors que le premier écrit encore&#xa0;; «&#xa0;onoff&#xa0;» vérifie qu’il est éteint</translation>
    </message>
    <message>
        <source>protect %1 by a delay of 15 s</source>
        <translation>protéger %1 par un délai de 15&#xa0;s</translation>
    </message>
    <message>
        <source>%1 and %2 are fenced without a delay between them</source>
        <translation>%1 et %2 sont fencés sans délai de l’un à l’autre</translation>
    </message>
    <message>
        <source>when only the network between them fails, both may switch each other off in the same second</source>
        <translation>si seul le réseau entre eux tombe, chacun peut éteindre l’autre dans la même seconde (duel de fencing)</translation>
    </message>
    <message>
        <source>the delay protects %1, but the guests run on %2</source>
        <translation>le délai protège %1, mais les VM tournent sur %2</translation>
    </message>
    <message>
        <source>after a cut the node with the guests is the one that is switched off</source>
        <translation>après une coupure, c’est le nœud qui porte les VM qui est éteint</translation>
    </message>
    <message>
        <source>%1 and %2 are fenced by the same BMC %3</source>
        <translation>%1 et %2 sont fencés par la même carte IPMI %3</translation>
    </message>
    <message>
        <source>a BMC switches one server: one of both would be cut in the place of the other</source>
        <translation>une carte IPMI commande un seul serveur&#xa0;: l’un des deux serait éteint à la place de l’autre</translation>
    </message>
    <message>
        <source>no node uses the fence device “%1”</source>
        <translation>aucun nœud n’utilise l’équipement de fencing «&#xa0;%1&#xa0;»</translation>
    </message>
    <message>
        <source>“%1” speaks IPMI 1.5: lanplus is not set</source>
        <translation>«&#xa0;%1&#xa0;» parle IPMI&#xa0;1.5&#xa0;: lanplus n’est pas activé</translation>
    </message>
    <message>
        <source>the password passes the network with hardly any protection, and many BMCs no longer answer</source>
        <translation>le mot de passe passe sur le réseau presque sans protection, et bien des cartes IPMI ne répondent plus ainsi</translation>
    </message>
    <message>
        <source>%1 has two methods called “%2”</source>
        <translation>%1 a deux méthodes nommées «&#xa0;%2&#xa0;»</translation>
    </message>
    <message>
        <source>fenced finds methods by name: the second would run the devices of the first</source>
        <translation>fenced cherche les méthodes par leur nom&#xa0;: la seconde utiliserait les équipements de la première</translation>
    </message>
    <message>
        <source>fenced ignores all methods behind the %1th</source>
        <translation>fenced ignore toute méthode au-delà de la %1e</translation>
    </message>
    <message>
        <source>fenced ignores all devices of a method behind the %1th</source>
        <translation>fenced ignore tout équipement d’une méthode au-delà du %1e</translation>
    </message>
    <message>
        <source>this method switches on what it never switched off</source>
        <translation>cette méthode rallume ce qu’elle n’a jamais éteint</translation>
    </message>
    <message>
        <source>it succeeds while the node goes on running</source>
        <translation>elle réussit alors que le nœud continue de tourner</translation>
    </message>
    <message>
        <source>both supplies are switched off and on one after the other</source>
        <translation>les deux alimentations sont éteintes et rallumées l’une après l’autre</translation>
    </message>
    <message>
        <source>the server never loses its power: all off first, then all on, in one method</source>
        <translation>le serveur ne perd jamais le courant&#xa0;: d’abord tout éteindre, puis tout rallumer, dans une même méthode</translation>
    </message>
    <message>
        <source>this method only switches on</source>
        <translation>cette méthode ne fait qu’allumer</translation>
    </message>
    <message>
        <source>“%1” has no effect here: the fence device says something else</source>
        <translation>«&#xa0;%1&#xa0;» est sans effet ici&#xa0;: l’équipement de fencing dit autre chose</translation>
    </message>
    <message>
        <source>the agent gets both and keeps the last, which is that of &lt;fencedevice&gt;</source>
        <translation>l’agent reçoit les deux et garde la dernière valeur, celle de &lt;fencedevice&gt;</translation>
    </message>
    <message>
        <source>the arguments of this device are longer than %1</source>
        <translation>les arguments de cet équipement dépassent %1</translation>
    </message>
    <message>
        <source>fenced refuses to run the agent</source>
        <translation>fenced refuse de lancer l’agent</translation>
    </message>
    <message>
        <source>clean_start skips the fencing of nodes that are missing at the start</source>
        <translation>clean_start dispense du fencing des nœuds absents au démarrage</translation>
    </message>
    <message>
        <source>such a node may still run its guests: both copies would write</source>
        <translation>un tel nœud fait peut-être encore tourner ses VM&#xa0;: deux exemplaires écriraient</translation>
    </message>
    <message>
        <source>post_fail_delay makes every failover longer by %1 s</source>
        <translation>post_fail_delay allonge chaque bascule de %1&#xa0;s</translation>
    </message>
    <message>
        <source>after its start a node waits %1 s for its peer before it fences it</source>
        <translation>à son démarrage, un nœud attend l’autre %1&#xa0;s avant de le fencer</translation>
    </message>
    <message>
        <source>the second node was measured to join %1 s after the first</source>
        <translation>mesure faite, le second nœud arrive %1&#xa0;s après le premier</translation>
    </message>
    <message>
        <source>servers rarely boot that evenly: the first up switches the other off</source>
        <translation>des serveurs démarrent rarement aussi ensemble&#xa0;: le premier prêt éteint l’autre</translation>
    </message>
    <message>
        <source>the file has %1, more than the %2 that pmxcfs keeps for sure</source>
        <translation>le fichier fait %1, plus que les %2 que pmxcfs conserve à coup sûr</translation>
    </message>
    <message>
        <source>/etc/pve may cut it or refuse it</source>
        <translation>/etc/pve peut le tronquer ou le refuser</translation>
    </message>
    <message>
        <source>the file is written in ISO 8859-1</source>
        <translation>le fichier est écrit en ISO&#xa0;8859-1</translation>
    </message>
    <message>
        <source>Proxmox VE takes it for UTF-8 and writes it back as such</source>
        <translation>Proxmox VE le prend pour de l’UTF-8 et le réécrit tel quel</translation>
    </message>
    <message>
        <source>the file begins with a byte order mark</source>
        <translation>le fichier commence par une marque d’ordre des octets (BOM)</translation>
    </message>
    <message>
        <source>not every reader of cluster.conf is known to skip it</source>
        <translation>tous les lecteurs de cluster.conf ne savent pas forcément la sauter</translation>
    </message>
    <message>
        <source>lines end in CR LF, as on Windows</source>
        <translation>les lignes finissent par CR LF, comme sous Windows</translation>
    </message>
    <message>
        <source>they are kept as they are; XML readers do not mind</source>
        <translation>elles sont gardées telles quelles&#xa0;; les lecteurs XML s’en accommodent</translation>
    </message>
    <message>
        <source>the file names a document type</source>
        <translation>le fichier nomme un type de document</translation>
    </message>
    <message>
        <source>no reader of cluster.conf needs one; it is never fetched here, but another program may try</source>
        <translation>aucun lecteur de cluster.conf n’en a besoin&#xa0;; il n’est jamais téléchargé ici, mais un autre programme peut essayer</translation>
    </message>
    <message>
        <source>comments are lost when Proxmox VE&apos;s own web interface changes this file</source>
        <translation>les commentaires sont perdus dès que l’interface web de Proxmox VE modifie ce fichier</translation>
    </message>
    <message>
        <source>the value of “%1” holds “&amp;” or “&lt;”</source>
        <translation>la valeur de «&#xa0;%1&#xa0;» contient «&#xa0;&amp;&#xa0;» ou «&#xa0;&lt;&#xa0;»</translation>
    </message>
    <message>
        <source>a change by Proxmox VE&apos;s own web interface writes it back without its escape, and the file is broken</source>
        <translation>l’interface web de Proxmox VE la réécrit sans échappement, et le fichier est cassé</translation>
    </message>
    <message>
        <source>an attribute “%1” is dropped by Proxmox VE&apos;s own web interface</source>
        <translation>un attribut «&#xa0;%1&#xa0;» est supprimé par l’interface web de Proxmox VE</translation>
    </message>
    <message>
        <source>“%1” is readable here</source>
        <translation>«&#xa0;%1&#xa0;» est lisible ici</translation>
    </message>
    <message>
        <source>it is masked in every diff and export; passwd_script would keep it out of the file</source>
        <translation>il est masqué dans chaque comparaison et chaque export&#xa0;; passwd_script l’éviterait dans le fichier</translation>
    </message>
    <message>
        <source>transport does not belong to &lt;totem&gt;</source>
        <translation>transport n’a pas sa place dans &lt;totem&gt;</translation>
    </message>
    <message>
        <source>cman does not start with it; it is an attribute of &lt;cman&gt;</source>
        <translation>cman ne démarre pas ainsi&#xa0;; c’est un attribut de &lt;cman&gt;</translation>
    </message>
    <message>
        <source>the token “%1” is not a time in milliseconds</source>
        <translation>le token «&#xa0;%1&#xa0;» n’est pas une durée en millisecondes</translation>
    </message>
    <message>
        <source>corosync has two rings at most</source>
        <translation>corosync a deux anneaux au plus</translation>
    </message>
    <message>
        <source>cman does not start with it</source>
        <translation>cman ne démarre pas ainsi</translation>
    </message>
    <message>
        <source>broadcast and the transport %1 exclude each other</source>
        <translation>broadcast et le transport %1 s’excluent</translation>
    </message>
    <message>
        <source>a ttl is 0 to 255, not %1</source>
        <translation>un ttl va de 0 à 255, pas %1</translation>
    </message>
    <message>
        <source>%1 of %2 carries the cluster&apos;s network in mode %3</source>
        <translation>%1 de %2 porte le réseau du cluster en mode %3</translation>
    </message>
    <message>
        <source>a card that loses packets with its link up then makes the nodes disagree; active-backup does not</source>
        <translation>une carte qui perd des paquets, lien actif, met alors les nœuds en désaccord&#xa0;; pas avec active-backup</translation>
    </message>
    <message>
        <source>another node, in line %2, is called %1 too</source>
        <translation>un autre nœud, ligne %2, s’appelle aussi %1</translation>
    </message>
    <message>
        <source>which of both a daemon takes is chance</source>
        <translation>lequel des deux un démon retient relève du hasard</translation>
    </message>
    <message>
        <source>%1 is this machine itself for every node</source>
        <translation>%1 désigne pour chaque nœud la machine elle-même</translation>
    </message>
    <message>
        <source>cman does not start when the name of its node leads to a loopback address</source>
        <translation>cman ne démarre pas quand le nom de son nœud mène à une adresse de bouclage</translation>
    </message>
    <message>
        <source>%1 and %2 both have nodeid %3</source>
        <translation>%1 et %2 ont tous deux le nodeid %3</translation>
    </message>
    <message>
        <source>the second to join is refused</source>
        <translation>le second à rejoindre est refusé</translation>
    </message>
    <message numerus="yes">
        <source>the node ids leave a gap: the highest is %1 for %n node(s)</source>
        <translation>
            <numerusform>les numéros de nœud laissent un trou&#xa0;: le plus grand est %1 pour %n nœud</numerusform>
            <numerusform>les numéros de nœud laissent un trou&#xa0;: le plus grand est %1 pour %n nœuds</numerusform>
        </translation>
    </message>
    <message>
        <source>that is allowed</source>
        <translation>c’est permis</translation>
    </message>
    <message>
        <source>nodeid %1 has no place on a quorum disk, which ends at %2</source>
        <translation>le nodeid %1 n’a pas de place sur un disque de quorum, qui s’arrête à %2</translation>
    </message>
    <message>
        <source>no node is in the cluster</source>
        <translation>le cluster n’a aucun nœud</translation>
    </message>
    <message>
        <source>no machine finds its own name, so cman starts nowhere</source>
        <translation>aucune machine ne trouve son nom, donc cman ne démarre nulle part</translation>
    </message>
    <message>
        <source>the quorum disk has neither label nor device</source>
        <translation>le disque de quorum n’a ni label ni device</translation>
    </message>
    <message>
        <source>qdiskd does not start</source>
        <translation>qdiskd ne démarre pas</translation>
    </message>
    <message>
        <source>label and device are both given; only the label counts</source>
        <translation>label et device sont donnés tous les deux&#xa0;; seul le label compte</translation>
    </message>
    <message>
        <source>%1 may be another disk after the next start; a label finds it anywhere</source>
        <translation>%1 peut être un autre disque au prochain démarrage&#xa0;; un label le retrouve partout</translation>
    </message>
    <message>
        <source>the quorum disk lies on %1, a replicated device</source>
        <translation>le disque de quorum est sur %1, un périphérique répliqué</translation>
    </message>
    <message>
        <source>after a cut each node votes on its own copy, so both are quorate</source>
        <translation>après une coupure, chaque nœud vote sur sa propre copie, et les deux ont le quorum</translation>
    </message>
    <message>
        <source>status_file is for looking for a mistake</source>
        <translation>status_file sert à chercher une erreur</translation>
    </message>
    <message>
        <source>qdiskd writes it in each interval, and a full or slow disk delays it</source>
        <translation>qdiskd l’écrit à chaque intervalle, et un disque plein ou lent le retarde</translation>
    </message>
    <message>
        <source>reboot is off: a node that loses its score goes on without quorum instead of restarting</source>
        <translation>reboot est désactivé&#xa0;: un nœud qui perd son score continue sans quorum au lieu de redémarrer</translation>
    </message>
    <message>
        <source>allow_kill is off: a node that stops writing to the disk is left alone while totem still hears it</source>
        <translation>allow_kill est désactivé&#xa0;: un nœud qui n’écrit plus sur le disque est laissé tranquille tant que totem l’entend</translation>
    </message>
    <message>
        <source>master_wins and heuristics exclude each other</source>
        <translation>master_wins et les heuristiques s’excluent</translation>
    </message>
    <message>
        <source>master_wins is for two nodes</source>
        <translation>master_wins est fait pour deux nœuds</translation>
    </message>
    <message>
        <source>qdiskd turns it off, so a cut may end in a race</source>
        <translation>qdiskd le désactive, et une coupure peut finir en duel de fencing</translation>
    </message>
    <message>
        <source>no heuristic and no master_wins: after a cut both nodes keep the disk&apos;s vote</source>
        <translation>ni heuristique ni master_wins&#xa0;: après une coupure, les deux nœuds gardent le vote du disque</translation>
    </message>
    <message>
        <source>both stay quorate and fence each other; with master_wins only the master of the disk is</source>
        <translation>les deux gardent le quorum et se fencent&#xa0;; avec master_wins, seul le maître du disque l’a</translation>
    </message>
    <message>
        <source>this ping has no time limit</source>
        <translation>ce ping n’a pas de limite de temps</translation>
    </message>
    <message>
        <source>without -w 1 it waits longer than the interval when nobody answers</source>
        <translation>sans -w&#xa0;1, il attend plus que l’intervalle quand personne ne répond</translation>
    </message>
    <message>
        <source>one lost answer is enough to lose this heuristic</source>
        <translation>une seule réponse perdue fait échouer cette heuristique</translation>
    </message>
    <message>
        <source>this heuristic gives up after %1 s, later than the disk with its %2 s</source>
        <translation>cette heuristique renonce après %1&#xa0;s, plus tard que le disque avec ses %2&#xa0;s</translation>
    </message>
    <message>
        <source>a node would be declared dead before it knows that it should give up</source>
        <translation>un nœud serait déclaré mort avant de savoir qu’il doit renoncer</translation>
    </message>
    <message>
        <source>qdiskd takes %1 heuristics at most</source>
        <translation>qdiskd accepte %1 heuristiques au plus</translation>
    </message>
    <message>
        <source>min_score %1 can never be reached: all heuristics together give %2</source>
        <translation>min_score %1 est hors d’atteinte&#xa0;: toutes les heuristiques ensemble donnent %2</translation>
    </message>
    <message>
        <source>no node would ever have the disk&apos;s vote</source>
        <translation>aucun nœud n’aurait jamais le vote du disque</translation>
    </message>
    <message>
        <source>a quorum disk serves %1 nodes at most</source>
        <translation>un disque de quorum sert %1 nœuds au plus</translation>
    </message>
    <message>
        <source>the quorum disk needs its votes written down, since not every node has 1</source>
        <translation>les votes du disque de quorum doivent être écrits, car tous les nœuds n’en ont pas 1</translation>
    </message>
    <message>
        <source>a label has %1 bytes at most</source>
        <translation>un label a %1 octets au plus</translation>
    </message>
    <message>
        <source>the token of %1 ms is too short for a quorum disk, which asks for %2 ms</source>
        <translation>le token de %1&#xa0;ms est trop court pour un disque de quorum, qui demande %2&#xa0;ms</translation>
    </message>
    <message>
        <source>the token of %1 ms is not longer than twice interval × tko, %2 ms</source>
        <translation>le token de %1&#xa0;ms n’est pas plus long que deux fois interval × tko, %2&#xa0;ms</translation>
    </message>
    <message>
        <source>qdiskd accepts it, Red Hat&apos;s rule of thumb does not: it leaves little for a slow disk</source>
        <translation>qdiskd l’accepte, pas la règle empirique de Red Hat&#xa0;: il reste peu de marge pour un disque lent</translation>
    </message>
    <message>
        <source>quorum_dev_poll is %1 ms and the token %2 ms: they should be the same</source>
        <translation>quorum_dev_poll vaut %1&#xa0;ms et le token %2&#xa0;ms&#xa0;: ils devraient être égaux</translation>
    </message>
    <message>
        <source>without it cman takes the token by itself</source>
        <translation>sans lui, cman prend le token de lui-même</translation>
    </message>
    <message>
        <source>“%1” must be a whole number, not “%2”</source>
        <translation>«&#xa0;%1&#xa0;» doit être un nombre entier, pas «&#xa0;%2&#xa0;»</translation>
    </message>
    <message>
        <source>after %1 missed intervals a node is dead: qdiskd itself warns below 4</source>
        <translation>après %1 intervalles manqués, un nœud est mort&#xa0;: qdiskd lui-même avertit en dessous de 4</translation>
    </message>
    <message>
        <source>a short delay of the disk is enough to lose a node</source>
        <translation>un bref retard du disque suffit à perdre un nœud</translation>
    </message>
    <message>
        <source>there is no &lt;rm&gt;: rgmanager does not start, and no guest is highly available</source>
        <translation>il n’y a pas de &lt;rm&gt;&#xa0;: rgmanager ne démarre pas, et aucune VM n’est en HA</translation>
    </message>
    <message>
        <source>rgmanager is disabled: no service is started or moved</source>
        <translation>rgmanager est désactivé&#xa0;: aucun service n’est démarré ni déplacé</translation>
    </message>
    <message>
        <source>“%1” is not the number of a guest</source>
        <translation>«&#xa0;%1&#xa0;» n’est pas le numéro d’une VM</translation>
    </message>
    <message>
        <source>guest %1 is under HA twice, first in line %2</source>
        <translation>la VM %1 est deux fois en HA, d’abord ligne %2</translation>
    </message>
    <message>
        <source>rgmanager drops one of both</source>
        <translation>rgmanager abandonne l’un des deux</translation>
    </message>
    <message>
        <source>remove the second entry of guest %1</source>
        <translation>supprimer la seconde entrée de la VM %1</translation>
    </message>
    <message>
        <source>no failover domain is called “%1”</source>
        <translation>aucun domaine de bascule ne s’appelle «&#xa0;%1&#xa0;»</translation>
    </message>
    <message>
        <source>the service runs on any node, in no order</source>
        <translation>le service tourne sur n’importe quel nœud, sans ordre</translation>
    </message>
    <message>
        <source>the failover domain “%1” names %2, which is no node</source>
        <translation>le domaine de bascule «&#xa0;%1&#xa0;» nomme %2, qui n’est pas un nœud</translation>
    </message>
    <message>
        <source>the priority “%1” counts as 0: 1 to 100 are possible</source>
        <translation>la priorité «&#xa0;%1&#xa0;» compte pour 0&#xa0;: de 1 à 100 sont possibles</translation>
    </message>
    <message>
        <source>the order of the nodes is then another than written</source>
        <translation>l’ordre des nœuds n’est alors pas celui qui est écrit</translation>
    </message>
    <message>
        <source>another failover domain is called “%1” too</source>
        <translation>un autre domaine de bascule s’appelle aussi «&#xa0;%1&#xa0;»</translation>
    </message>
    <message>
        <source>another service is called %1 too</source>
        <translation>un autre service s’appelle aussi %1</translation>
    </message>
    <message>
        <source>config_version %1 is beyond %2</source>
        <translation>config_version %1 dépasse %2</translation>
    </message>
    <message>
        <source>config_version is “%1”, not a number above 0</source>
        <translation>config_version vaut «&#xa0;%1&#xa0;», pas un nombre supérieur à 0</translation>
    </message>
    <message>
        <source>cman and pmxcfs keep it in 32 bits; what they cannot read counts as 0 and the file is ignored without a word</source>
        <translation>cman et pmxcfs le gardent sur 32 bits&#xa0;; ce qu’ils ne savent pas lire compte pour 0 et le fichier est ignoré sans un mot</translation>
    </message>
    <message>
        <source>config_version “%1” is read as %2</source>
        <translation>config_version «&#xa0;%1&#xa0;» est lu comme %2</translation>
    </message>
    <message>
        <source>config_version %1 must be above %2</source>
        <translation>config_version %1 doit dépasser %2</translation>
    </message>
    <message>
        <source>cman goes on with the old version, though the activation says OK</source>
        <translation>cman garde l’ancienne version, bien que l’activation réponde OK</translation>
    </message>
    <message>
        <source>the cluster&apos;s name “%1” has more than %2 characters</source>
        <translation>le nom du cluster «&#xa0;%1&#xa0;» a plus de %2 caractères</translation>
    </message>
    <message>
        <source>the cluster has no name</source>
        <translation>le cluster n’a pas de nom</translation>
    </message>
    <message>
        <source>the other node has another file</source>
        <translation>l’autre nœud a un autre fichier</translation>
    </message>
    <message>
        <source>each cman reads its own copy, so both would not agree after the next start</source>
        <translation>chaque cman lit sa propre copie&#xa0;: ils ne seraient plus d’accord au prochain démarrage</translation>
    </message>
    <message>
        <source>%1 votes for %2: cman takes 0 to %3</source>
        <translation>%1 votes pour %2&#xa0;: cman accepte de 0 à %3</translation>
    </message>
    <message numerus="yes">
        <source>two_node is for exactly two nodes, not for %n node(s)</source>
        <translation>
            <numerusform>two_node est fait pour exactement deux nœuds, pas pour %n nœud</numerusform>
            <numerusform>two_node est fait pour exactement deux nœuds, pas pour %n nœuds</numerusform>
        </translation>
    </message>
    <message>
        <source>with two_node each node has 1 vote, and %1 has %2</source>
        <translation>avec two_node chaque nœud a 1 vote, et %1 en a %2</translation>
    </message>
    <message>
        <source>two_node and a quorum disk contradict each other</source>
        <translation>two_node et un disque de quorum se contredisent</translation>
    </message>
    <message>
        <source>with two_node one vote is enough, so the disk decides nothing and both halves go on after a cut</source>
        <translation>avec two_node un seul vote suffit&#xa0;: le disque ne décide rien et les deux moitiés continuent après une coupure</translation>
    </message>
    <message>
        <source>expected_votes is %1, but the nodes have %2 votes together</source>
        <translation>expected_votes vaut %1, mais les nœuds ont ensemble %2 votes</translation>
    </message>
    <message>
        <source>a part of the nodes may call itself the whole before the others have joined</source>
        <translation>une partie des nœuds peut se croire entière avant l’arrivée des autres</translation>
    </message>
    <message>
        <source>more votes are asked for than there are</source>
        <translation>il est demandé plus de votes qu’il n’y en a</translation>
    </message>
    <message>
        <source>with this quorum disk expected_votes must be %1: %2 of the nodes and %3 of the disk</source>
        <translation>avec ce disque de quorum, expected_votes doit valoir %1&#xa0;: %2 pour les nœuds et %3 pour le disque</translation>
    </message>
    <message>
        <source>missing, it counts the nodes alone</source>
        <translation>absent, il ne compte que les nœuds</translation>
    </message>
    <message>
        <source>quorum is counted from it</source>
        <translation>le quorum en dépend</translation>
    </message>
    <message>
        <source>the quorum disk of two nodes has 1 vote, not %1</source>
        <translation>le disque de quorum de deux nœuds a 1 vote, pas %1</translation>
    </message>
    <message>
        <source>a node could be quorate without its peer and the disk, or both would not be without the disk</source>
        <translation>un nœud pourrait avoir le quorum sans l’autre ni le disque, ou les deux ne l’auraient plus sans le disque</translation>
    </message>
    <message>
        <source>without a vote it decides nothing</source>
        <translation>sans vote, il ne décide rien</translation>
    </message>
    <message>
        <source>beside a quorum disk each of two nodes has 1 vote, and %1 has %2</source>
        <translation>à côté d’un disque de quorum, chacun des deux nœuds a 1 vote, et %1 en a %2</translation>
    </message>
    <message>
        <source>two nodes without two_node and without a quorum disk: the loss of either stops the other</source>
        <translation>deux nœuds sans two_node ni disque de quorum&#xa0;: la perte de l’un arrête l’autre</translation>
    </message>
    <message>
        <source>rgmanager stops every service it has when the quorum is lost</source>
        <translation>rgmanager arrête tous ses services quand le quorum est perdu</translation>
    </message>
    <message>
        <source>%1 added (%2)</source>
        <translation>%1 ajouté (%2)</translation>
    </message>
    <message>
        <source>%1 removed</source>
        <translation>%1 supprimé</translation>
    </message>
    <message>
        <source>%1 added</source>
        <translation>%1 ajouté</translation>
    </message>
    <message>
        <source>%1: %2 set</source>
        <translation>%1&#xa0;: %2 défini</translation>
    </message>
    <message>
        <source>%1: %2 set to %3</source>
        <translation>%1&#xa0;: %2 mis à %3</translation>
    </message>
    <message>
        <source>%1: %2 removed</source>
        <translation>%1&#xa0;: %2 supprimé</translation>
    </message>
    <message>
        <source>%1: %2 removed, it was %3</source>
        <translation>%1&#xa0;: %2 supprimé, valait %3</translation>
    </message>
    <message>
        <source>%1: %2 changed</source>
        <translation>%1&#xa0;: %2 modifié</translation>
    </message>
    <message>
        <source>%1: %2 changed from %3 to %4</source>
        <translation>%1&#xa0;: %2 change de %3 à %4</translation>
    </message>
    <message>
        <source>%1: fencing goes in another order</source>
        <translation>%1&#xa0;: l’ordre du fencing a changé</translation>
    </message>
    <message>
        <source>takes effect at once</source>
        <translation>prend effet aussitôt</translation>
    </message>
    <message>
        <source>needs a restart of qdiskd on each node</source>
        <translation>demande de redémarrer qdiskd sur chaque nœud</translation>
    </message>
    <message>
        <source>needs a restart of cman on all nodes</source>
        <translation>demande de redémarrer cman sur tous les nœuds</translation>
    </message>
    <message>
        <source>cluster</source>
        <translation>cluster</translation>
    </message>
    <message>
        <source>quorum disk</source>
        <translation>disque de quorum</translation>
    </message>
    <message>
        <source>fence device %1</source>
        <translation>équipement de fencing %1</translation>
    </message>
    <message>
        <source>node %1</source>
        <translation>nœud %1</translation>
    </message>
    <message>
        <source>method %1 of node %2</source>
        <translation>méthode %1 du nœud %2</translation>
    </message>
    <message>
        <source>device %1 in method %2 of node %3</source>
        <translation>équipement %1 dans la méthode %2 du nœud %3</translation>
    </message>
    <message>
        <source>guest %1 under HA</source>
        <translation>VM %1 en HA</translation>
    </message>
    <message>
        <source>failover domain %1</source>
        <translation>domaine de bascule %1</translation>
    </message>
    <message>
        <source>node %1 in failover domain %2</source>
        <translation>nœud %1 du domaine de bascule %2</translation>
    </message>
    <message>
        <source>service %1</source>
        <translation>service %1</translation>
    </message>
    <message>
        <source>heuristic “%1”</source>
        <translation>heuristique «&#xa0;%1&#xa0;»</translation>
    </message>
    <message>
        <source>address</source>
        <translation>adresse</translation>
    </message>
    <message>
        <source>password</source>
        <translation>mot de passe</translation>
    </message>
    <message>
        <source>user name</source>
        <translation>compte</translation>
    </message>
    <message>
        <source>votes</source>
        <translation>votes</translation>
    </message>
    <message>
        <source>delay</source>
        <translation>délai</translation>
    </message>
    <message>
        <source>action</source>
        <translation>action</translation>
    </message>
    <message>
        <source>agent</source>
        <translation>agent</translation>
    </message>
    <message>
        <source>version</source>
        <translation>version</translation>
    </message>
    <message>
        <source>automatic start</source>
        <translation>démarrage automatique</translation>
    </message>
    <message>
        <source>priority</source>
        <translation>priorité</translation>
    </message>
    <message>
        <source>“&lt;%1&gt;” is not known inside of “&lt;%2&gt;”</source>
        <translation>«&#xa0;&lt;%1&gt;&#xa0;» est inconnu dans «&#xa0;&lt;%2&gt;&#xa0;»</translation>
    </message>
    <message>
        <source>“&lt;%1&gt;” needs the attribute “%2”</source>
        <translation>il manque à «&#xa0;&lt;%1&gt;&#xa0;» l’attribut «&#xa0;%2&#xa0;»</translation>
    </message>
    <message>
        <source>qdiskd would read it, but the schema of the nodes does not know it and the activation fails</source>
        <translation>qdiskd le lirait, mais le schéma des nœuds l’ignore et l’activation échoue</translation>
    </message>
    <message>
        <source>no fence agent of Proxmox VE 3 takes it; an agent of your own brings its attributes to the schema of the node where it is installed</source>
        <translation>aucun agent de fencing de Proxmox VE&#xa0;3 ne l’accepte&#xa0;; un agent maison apporte ses attributs au schéma du nœud où il est installé</translation>
    </message>
    <message>
        <source>“&lt;%1&gt;” has no attribute “%2”</source>
        <translation>«&#xa0;&lt;%1&gt;&#xa0;» n’a pas d’attribut «&#xa0;%2&#xa0;»</translation>
    </message>
    <message>
        <source>“%1” must be a whole number above 0, not “%2”</source>
        <translation>«&#xa0;%1&#xa0;» doit être un nombre entier supérieur à 0, pas «&#xa0;%2&#xa0;»</translation>
    </message>
    <message>
        <source>“%1” must be one of %2, not “%3”</source>
        <translation>«&#xa0;%1&#xa0;» doit être l’un de %2, pas «&#xa0;%3&#xa0;»</translation>
    </message>
    <message>
        <source>“%1” cannot be the name of a fence device</source>
        <translation>«&#xa0;%1&#xa0;» ne peut pas nommer un équipement de fencing</translation>
    </message>
    <message>
        <source>it must begin with a letter and hold letters, digits, “.”, “-” and “_”</source>
        <translation>il doit commencer par une lettre et ne contenir que des lettres, des chiffres, «&#xa0;.&#xa0;», «&#xa0;-&#xa0;» et «&#xa0;_&#xa0;»</translation>
    </message>
    <message>
        <source>another fence device, in line %2, is called “%1” too</source>
        <translation>un autre équipement de fencing, ligne %2, s’appelle aussi «&#xa0;%1&#xa0;»</translation>
    </message>
    <message>
        <source>“&lt;%1&gt;” may stand here only once</source>
        <translation>«&#xa0;&lt;%1&gt;&#xa0;» ne peut figurer ici qu’une fois</translation>
    </message>
    <message>
        <source>“&lt;%1&gt;” needs “&lt;%2&gt;” inside</source>
        <translation>«&#xa0;&lt;%1&gt;&#xa0;» doit contenir «&#xa0;&lt;%2&gt;&#xa0;»</translation>
    </message>
    <message>
        <source>“&lt;%1&gt;” holds no text</source>
        <translation>«&#xa0;&lt;%1&gt;&#xa0;» ne contient pas de texte</translation>
    </message>
    <message>
        <source>check a cluster.conf off line</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>vérifier un cluster.conf hors ligne</translation>
    </message>
    <message>
        <source>Says what is wrong in a cluster.conf, where and why. RUNNING is the file that runs now: the version must be above its own, and each change is said with when it takes effect. Exit status 1: there is an error.</source>
        <translation>Dit ce qui ne va pas dans un cluster.conf, où et pourquoi. RUNNING est le fichier en service&#xa0;: la version doit dépasser la sienne, et chaque changement est annoncé avec le moment de sa prise d’effet. Code de sortie 1&#xa0;: il y a une erreur.</translation>
    </message>
    <message>
        <source>Both say the same.</source>
        <translation>Les deux disent la même chose.</translation>
    </message>
    <message>
        <source>* %1 (%2)</source>
        <translation>* %1 (%2)</translation>
    </message>
    <message>
        <source>which FILE?</source>
        <translation>quel FILE&#xa0;?</translation>
    </message>
    <message numerus="yes">
        <source>%n error(s)</source>
        <translation>
            <numerusform>%n erreur</numerusform>
            <numerusform>%n erreurs</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n warning(s)</source>
        <translation>
            <numerusform>%n avertissement</numerusform>
            <numerusform>%n avertissements</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n note(s)</source>
        <translation>
            <numerusform>%n remarque</numerusform>
            <numerusform>%n remarques</numerusform>
        </translation>
    </message>
    <message>
        <source>The journal was damaged and is now %1; a new one was begun. Nothing was sent</source>
        <translation>Le journal était endommagé et se nomme maintenant&#xa0;%1&#xa0;; un nouveau a été commencé. Rien n’a été envoyé</translation>
    </message>
    <message>
        <source>The plan has no step, or one that cannot be verified</source>
        <translation>Le plan n’a aucune étape, ou en a une qui ne peut pas être vérifiée</translation>
    </message>
    <message>
        <source>the section “%1” is never closed</source>
        <translation>la section «&#xa0;%1&#xa0;» n’est jamais fermée</translation>
    </message>
    <message>
        <source>neither a section nor a setting stands here</source>
        <translation>ce n’est ici ni une section ni un réglage</translation>
    </message>
    <message>
        <source>%1 and a quorum device exclude each other</source>
        <translation>%1 et un équipement de quorum s’excluent</translation>
    </message>
    <message>
        <source>two_node and the HA of Proxmox VE do not work together</source>
        <translation>two_node et la HA de Proxmox VE ne vont pas ensemble</translation>
    </message>
    <message>
        <source>its nodes fence themselves when they lose the quorum, and with two_node they never do</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>ses nœuds se fencent eux-mêmes en perdant le quorum, ce qui n’arrive jamais avec two_node</translation>
    </message>
    <message>
        <source>wait_for_all is off beside two_node</source>
        <translation>wait_for_all est désactivé à côté de two_node</translation>
    </message>
    <message>
        <source>a node that boots alone fences its peer, which does the same in its turn</source>
        <translation>un nœud qui démarre seul fence l’autre, qui fait de même à son tour</translation>
    </message>
    <message>
        <source>activate this configuration, and see its version on each node</source>
        <translation>activer cette configuration, et voir sa version sur chaque nœud</translation>
    </message>
    <message>
        <source>no node is called %1 here</source>
        <translation>aucun nœud ne s’appelle %1 ici</translation>
    </message>
    <message>
        <source>%1 has a fence method already</source>
        <translation>%1 a déjà une méthode de fencing</translation>
    </message>
    <message>
        <source>ask the BMC %1 of %2 for the power state from the other node, with fence_ipmilan -o status</source>
        <translation>demander depuis l’autre nœud l’état de l’alimentation à la carte IPMI %1 de %2, par fence_ipmilan -o status</translation>
    </message>
    <message>
        <source>set FENCE_JOIN=&quot;yes&quot; in /etc/default/redhat-cluster-pve on each node</source>
        <translation>mettre FENCE_JOIN=&quot;yes&quot; dans /etc/default/redhat-cluster-pve sur chaque nœud</translation>
    </message>
    <message>
        <source>let each node join the fence domain (fence_tool join), and see both in fence_tool ls</source>
        <translation>faire entrer chaque nœud dans le domaine de fencing (fence_tool join), et voir les deux dans fence_tool ls</translation>
    </message>
    <message>
        <source>fence each node once while it holds no guest, and see it come back</source>
        <translation>fencer une fois chaque nœud pendant qu’il ne porte aucune VM, et le voir revenir</translation>
    </message>
    <message>
        <source>this is for a cluster of two nodes</source>
        <translation>c’est pour un cluster de deux nœuds</translation>
    </message>
    <message>
        <source>there is a quorum disk already</source>
        <translation>il y a déjà un disque de quorum</translation>
    </message>
    <message>
        <source>%1 cannot be fenced yet: add its fencing first</source>
        <translation>%1 ne peut pas encore être fencé&#xa0;: ajouter d’abord son fencing</translation>
    </message>
    <message>
        <source>see the label %1 on both nodes, with mkqdisk -L</source>
        <translation>voir le label %1 sur les deux nœuds, par mkqdisk -L</translation>
    </message>
    <message>
        <source>disable the guests under HA (clusvcadm -d): they stop</source>
        <translation>désactiver les VM en HA (clusvcadm -d)&#xa0;: elles s’arrêtent</translation>
    </message>
    <message>
        <source>see qdiskd run and “Quorum device votes: 1” in cman_tool status on both nodes before anything is restarted</source>
        <translation>voir qdiskd tourner et, dans cman_tool status, «&#xa0;Quorum device votes&#xa0;» à 1 sur les deux nœuds avant tout redémarrage</translation>
    </message>
    <message>
        <source>on %1 stop rgmanager and cman, start both again (never cman reload), and see 3 votes of 3 on both nodes before the next</source>
        <translation>sur %1, arrêter rgmanager et cman, les relancer (jamais cman reload), et voir 3 votes sur 3 sur les deux nœuds avant de continuer</translation>
    </message>
    <message>
        <source>see the quorum disk in clustat, then enable the guests again (clusvcadm -e)</source>
        <translation>voir le disque de quorum dans clustat, puis réactiver les VM (clusvcadm -e)</translation>
    </message>
    <message>
        <source>the quorum disk needs its label</source>
        <translation>il faut le label du disque de quorum</translation>
    </message>
    <message>
        <source>guest %1 is under HA already</source>
        <translation>la VM %1 est déjà en HA</translation>
    </message>
    <message>
        <source>see that the disks of guest %1 are on storage of both nodes, and no ISO is attached</source>
        <translation>vérifier que les disques de la VM %1 sont sur un stockage des deux nœuds, et qu’aucune ISO n’est attachée</translation>
    </message>
    <message>
        <source>see pvevm:%1 started in clustat, with rgmanager on both nodes</source>
        <translation>voir pvevm:%1 started dans clustat, avec rgmanager sur les deux nœuds</translation>
    </message>
    <message>
        <source>guest %1 is not under HA</source>
        <translation>la VM %1 n’est pas en HA</translation>
    </message>
    <message>
        <source>see whether guest %1 still runs, and start it if not: rgmanager may stop what it lets go</source>
        <translation>voir si la VM %1 tourne encore, sinon la démarrer&#xa0;: rgmanager peut arrêter ce qu’il abandonne</translation>
    </message>
    <message>
        <source>change it when the guests move: the delay protects %1, wherever they run</source>
        <translation>le changer quand les VM se déplacent&#xa0;: le délai protège %1, où qu’elles tournent</translation>
    </message>
    <message>
        <source>ask each power strip for the state of each outlet from both nodes, and see that they are those of the right server</source>
        <translation>demander à chaque PDU, depuis les deux nœuds, l’état de chaque prise, et vérifier que ce sont celles du bon serveur</translation>
    </message>
    <message>
        <source>fence each node once by the second method while it holds no guest: pull the network of its BMC first</source>
        <translation>fencer une fois chaque nœud par la seconde méthode pendant qu’il ne porte aucune VM&#xa0;: débrancher d’abord le réseau de sa carte IPMI</translation>
    </message>
    <message>
        <source>The journal was damaged while this action ran</source>
        <translation>Le journal a été endommagé pendant cette action</translation>
    </message>
    <message>
        <source>needs a start of rgmanager on each node</source>
        <translation>demande de démarrer rgmanager sur chaque nœud</translation>
    </message>
    <message>
        <source>not known: drbdadm on %1 has not told the names of its devices yet</source>
        <translation>inconnu&#xa0;: drbdadm n’a pas encore donné les noms de ses périphériques sur %1</translation>
    </message>
    <message>
        <source>%1 has no resource %2</source>
        <translation>%1 n’a pas de ressource %2</translation>
    </message>
    <message>
        <source>not known: the release of DRBD on %1, and so the words of its commands</source>
        <translation>inconnu&#xa0;: la version de DRBD sur %1, donc les mots de ses commandes</translation>
    </message>
    <message>
        <source>not known: the state of %1 on %2</source>
        <translation>inconnu&#xa0;: l’état de %1 sur %2</translation>
    </message>
    <message>
        <source>%1 is no machine of this cluster</source>
        <translation>%1 n’est pas une machine de ce cluster</translation>
    </message>
    <message>
        <source>not known: %1 does not answer</source>
        <translation>inconnu&#xa0;: %1 ne répond pas</translation>
    </message>
    <message>
        <source>not known: the state of DRBD on %1</source>
        <translation>inconnu&#xa0;: l’état de DRBD sur %1</translation>
    </message>
    <message>
        <source>Connect %1 on %2</source>
        <translation>Connecter %1 sur %2</translation>
    </message>
    <message>
        <source>Disconnect %1 on %2</source>
        <translation>Déconnecter %1 sur %2</translation>
    </message>
    <message>
        <source>Pause the resync of %1 on %2</source>
        <translation>Suspendre la resynchronisation de %1 sur %2</translation>
    </message>
    <message>
        <source>Resume the resync of %1 on %2</source>
        <translation>Reprendre la resynchronisation de %1 sur %2</translation>
    </message>
    <message>
        <source>Verify %1, started on %2</source>
        <translation>Vérifier %1 en ligne, depuis %2</translation>
    </message>
    <message>
        <source>Repair the differing blocks of %1 on %2</source>
        <translation>Réparer les blocs différents de %1 sur %2</translation>
    </message>
    <message>
        <source>Throw away the copy of %1 on %2</source>
        <translation>Jeter la copie de %1 sur %2</translation>
    </message>
    <message>
        <source>Make %1 Primary on %2</source>
        <translation>Passer %1 Primary sur %2</translation>
    </message>
    <message>
        <source>Make %1 Secondary on %2</source>
        <translation>Passer %1 Secondary sur %2</translation>
    </message>
    <message>
        <source>Attach the disk of %1 on %2</source>
        <translation>Attacher le disque de %1 sur %2</translation>
    </message>
    <message>
        <source>Detach the disk of %1 on %2</source>
        <translation>Détacher le disque de %1 sur %2</translation>
    </message>
    <message>
        <source>Adjust %1 on %2 to its files</source>
        <translation>Appliquer à %1 ses fichiers sur %2</translation>
    </message>
    <message>
        <source>Set the resync rate of %1</source>
        <translation>Régler le débit de resynchronisation de %1</translation>
    </message>
    <message>
        <source>This is no action of DRBD</source>
        <translation>Ce n’est pas une action de DRBD</translation>
    </message>
    <message>
        <source>not known: whether %1 is Primary on %2, too. While both sides are Primary this would make a split brain</source>
        <translation>inconnu&#xa0;: %1 est-elle Primary sur %2 aussi&#xa0;? Tant que les deux côtés sont Primary, cela ferait un split-brain</translation>
    </message>
    <message>
        <source>Both sides of %1 are Primary: this would make a split brain, even if nothing is written. First move the guests of one side away, deactivate its volumes (vgchange -an) and make that side Secondary</source>
        <translation>Les deux côtés de %1 sont Primary&#xa0;: cela ferait un split-brain, même si rien n’est écrit. D’abord déplacer les VM d’un côté, désactiver ses volumes (vgchange -an) et passer ce côté Secondary</translation>
    </message>
    <message>
        <source>%1 is not connected to an UpToDate copy on %2: without this disk nothing can be read any more</source>
        <translation>%1 n’est pas connectée à une copie UpToDate sur %2&#xa0;: sans ce disque, plus rien ne peut être lu</translation>
    </message>
    <message>
        <source>Look what would change on %1</source>
        <translation>Regarder ce qui changerait sur %1</translation>
    </message>
    <message>
        <source>The files changed the connection or the disk: adjusting would disconnect while both sides are Primary, a split brain</source>
        <translation>Les fichiers changent la connexion ou le disque&#xa0;: les appliquer déconnecterait alors que les deux côtés sont Primary, donc un split-brain</translation>
    </message>
    <message>
        <source>Nothing to do: %1 on %2 is %3</source>
        <translation>Rien à faire&#xa0;: %1 sur %2 est %3</translation>
    </message>
    <message>
        <source>What changed meanwhile is copied from the other side</source>
        <translation>Ce qui a changé entre-temps est copié depuis l’autre côté</translation>
    </message>
    <message>
        <source>Attach the disk on %1</source>
        <translation>Attacher le disque sur %1</translation>
    </message>
    <message>
        <source>attached to its disk</source>
        <translation>attachée à son disque</translation>
    </message>
    <message>
        <source>%1 then works over the network on the only copy: if %2 or the replication link fails, its guests stop</source>
        <translation>%1 travaille alors par le réseau sur la seule copie&#xa0;: si %2 ou le lien de réplication tombe, ses VM s’arrêtent</translation>
    </message>
    <message>
        <source>Detach the disk on %1</source>
        <translation>Détacher le disque sur %1</translation>
    </message>
    <message>
        <source>not known: the configuration of %1 on %2</source>
        <translation>inconnu&#xa0;: la configuration de %1 sur %2</translation>
    </message>
    <message>
        <source>What its files say takes effect on this node: a changed connection is taken down and made again</source>
        <translation>Ce que disent ses fichiers prend effet sur ce nœud&#xa0;: une connexion modifiée est défaite puis refaite</translation>
    </message>
    <message>
        <source>Both sides may be Primary: it is only done if it does not take the connection down</source>
        <translation>Les deux côtés peuvent être Primary&#xa0;: ce n’est fait que si la connexion n’est pas défaite</translation>
    </message>
    <message>
        <source>Adjust on %1</source>
        <translation>Appliquer sur %1</translation>
    </message>
    <message>
        <source>The copies of %1 have gone their own ways (%2): repair the split brain, which chooses the side to keep</source>
        <translation>Les copies de %1 ont divergé (%2)&#xa0;: réparer le split-brain, ce qui choisit le côté à conserver</translation>
    </message>
    <message>
        <source>DRBD would refuse again: %1</source>
        <translation>DRBD refuserait encore&#xa0;: %1</translation>
    </message>
    <message>
        <source>Why the sides parted is not known: after a split brain DRBD drops the connection again, or follows after-sb-0pri to after-sb-2pri of its configuration</source>
        <translation>On ne sait pas pourquoi les côtés se sont séparés&#xa0;: après un split-brain, DRBD coupe de nouveau la connexion, ou suit after-sb-0pri à after-sb-2pri de sa configuration</translation>
    </message>
    <message>
        <source>Both sides may be Primary while they are apart: what each wrote alone is a split brain, and DRBD drops the connection again</source>
        <translation>Les deux côtés peuvent être Primary alors qu’ils sont séparés&#xa0;: ce que chacun a écrit seul est un split-brain, et DRBD coupe de nouveau la connexion</translation>
    </message>
    <message>
        <source>not known: which guests lie on %1. From now on only one copy is current; a guest restarted on the other node would start on old data</source>
        <translation>inconnu&#xa0;: quelles VM sont sur %1. Désormais une seule copie est à jour&#xa0;; une VM redémarrée sur l’autre nœud partirait de données anciennes</translation>
    </message>
    <message>
        <source>Connect on %1</source>
        <translation>Connecter sur %1</translation>
    </message>
    <message>
        <source>The resync stops in the middle: the copy that is being written stays Inconsistent, and useless</source>
        <translation>La resynchronisation s’arrête au milieu&#xa0;: la copie en cours d’écriture reste Inconsistent, donc inutilisable</translation>
    </message>
    <message>
        <source>Disconnect on %1</source>
        <translation>Déconnecter sur %1</translation>
    </message>
    <message>
        <source>%1 shows another resync rate</source>
        <translation>%1 montre un autre débit de resynchronisation</translation>
    </message>
    <message>
        <source>Return to the configured rate on %1</source>
        <translation>Revenir au débit configuré sur %1</translation>
    </message>
    <message>
        <source>Set the rate on %1</source>
        <translation>Régler le débit sur %1</translation>
    </message>
    <message>
        <source>No resync runs: the rate holds for the next one, until somebody adjusts</source>
        <translation>Aucune resynchronisation en cours&#xa0;: le débit vaut pour la prochaine, jusqu’à un «&#xa0;adjust&#xa0;»</translation>
    </message>
    <message>
        <source>At %1 the remaining %2 take %3, instead of %4 now</source>
        <translation>À %1, les %2 restants prennent %3, au lieu de %4 maintenant</translation>
    </message>
    <message>
        <source>At %1 the remaining %2 take %3</source>
        <translation>À %1, les %2 restants prennent %3</translation>
    </message>
    <message>
        <source>No more than %1 has been seen yet: the network or a disk may not allow it</source>
        <translation>On n’a pas encore vu plus de %1&#xa0;: le réseau ou un disque ne le permet peut-être pas</translation>
    </message>
    <message>
        <source>A rate between %1 and %2</source>
        <translation>Un débit entre %1 et %2</translation>
    </message>
    <message>
        <source>%1 does not answer: it keeps its rate, and the side that receives sets the pace</source>
        <translation>%1 ne répond pas&#xa0;: il garde son débit, et c’est le côté qui reçoit qui donne le rythme</translation>
    </message>
    <message>
        <source>%1 is Primary on %2, and allow-two-primaries is not configured</source>
        <translation>%1 est Primary sur %2, et allow-two-primaries n’est pas configuré</translation>
    </message>
    <message>
        <source>Two Primaries need protocol C</source>
        <translation>Le double primaire demande le protocole C</translation>
    </message>
    <message>
        <source>Two Primaries need two UpToDate copies: wait for the end of the resync</source>
        <translation>Le double primaire demande deux copies UpToDate&#xa0;: attendre la fin de la resynchronisation</translation>
    </message>
    <message>
        <source>not known: whether %1 is Primary on %2. Not connected, both would write, each alone</source>
        <translation>inconnu&#xa0;: %1 est-elle Primary sur %2&#xa0;? Sans connexion, chacun écrirait de son côté</translation>
    </message>
    <message>
        <source>%1 is Primary on %2 and not connected: this would make a split brain. Connect first</source>
        <translation>%1 est Primary sur %2 et n’est pas connectée&#xa0;: cela ferait un split-brain. Connecter d’abord</translation>
    </message>
    <message>
        <source>The copy of %1 is the newer one: connect first, or what is written here diverges</source>
        <translation>La copie de %1 est la plus récente&#xa0;: connecter d’abord, sinon ce qui est écrit ici diverge</translation>
    </message>
    <message>
        <source>The sides are not connected: what is written here is on one copy only, and diverges if %1 becomes Primary, too</source>
        <translation>Les côtés ne sont pas connectés&#xa0;: ce qui est écrit ici n’est que sur une copie, et diverge si %1 passe Primary aussi</translation>
    </message>
    <message>
        <source>No UpToDate copy: the one of %1 is %2</source>
        <translation>Pas de copie UpToDate&#xa0;: celle de %1 est %2</translation>
    </message>
    <message>
        <source>not known: which guests on %1 have their disks on %2</source>
        <translation>inconnu&#xa0;: quelles VM de %1 ont leurs disques sur %2</translation>
    </message>
    <message>
        <source>Guest %1 runs on %2 and writes to it: move it away or stop it first</source>
        <translation>La VM %1 tourne sur %2 et y écrit&#xa0;: la déplacer ou l’arrêter d’abord</translation>
    </message>
    <message>
        <source>not known: whether volumes on %1 are active. DRBD refuses while the device is held open, and nothing is lost then</source>
        <translation>inconnu&#xa0;: des volumes de %1 sont-ils actifs&#xa0;? DRBD refuse tant que le périphérique est ouvert, et rien n’est alors perdu</translation>
    </message>
    <message>
        <source>Held open by the active volumes %1. Deactivate them: vgchange -an %2</source>
        <translation>Tenue ouverte par les volumes actifs %1. Les désactiver&#xa0;: vgchange -an %2</translation>
    </message>
    <message>
        <source>%1 is Primary on %2: it is in use, or may be at any moment. Make it Secondary first</source>
        <translation>%1 est Primary sur %2&#xa0;: elle sert, ou peut servir à tout moment. La passer Secondary d’abord</translation>
    </message>
    <message>
        <source>Only while %1 is Connected and nothing else runs on it; it is %2</source>
        <translation>Seulement quand %1 est Connected et que rien d’autre n’y tourne&#xa0;; elle est %2</translation>
    </message>
    <message>
        <source>The copy of %1 is not known to be UpToDate: this may be the only good one</source>
        <translation>La copie de %1 n’est pas connue comme UpToDate&#xa0;: celle-ci est peut-être la seule bonne</translation>
    </message>
    <message>
        <source>All of the copy of %1 (%2) is thrown away and copied again from %3; until then there is one good copy only</source>
        <translation>Toute la copie de %1 (%2) est jetée et recopiée depuis %3&#xa0;; d’ici là il n’y a qu’une bonne copie</translation>
    </message>
    <message>
        <source>All of the copy of %1 is thrown away and copied again from %2; until then there is one good copy only</source>
        <translation>Toute la copie de %1 est jetée et recopiée depuis %2&#xa0;; d’ici là il n’y a qu’une bonne copie</translation>
    </message>
    <message>
        <source>Throw the copy of %1 away</source>
        <translation>Jeter la copie de %1</translation>
    </message>
    <message>
        <source>not known: the role of %1 on %2</source>
        <translation>inconnu&#xa0;: le rôle de %1 sur %2</translation>
    </message>
    <message>
        <source>Make it Primary on %1</source>
        <translation>Passer Primary sur %1</translation>
    </message>
    <message>
        <source>Make it Secondary on %1</source>
        <translation>Passer Secondary sur %1</translation>
    </message>
    <message>
        <source>Follow the copying until both are the same</source>
        <translation>Suivre la copie jusqu’à ce que les deux soient identiques</translation>
    </message>
    <message>
        <source>paused (flag u)</source>
        <translation>suspendue (drapeau u)</translation>
    </message>
    <message>
        <source>not paused (no flag u)</source>
        <translation>non suspendue (sans drapeau u)</translation>
    </message>
    <message>
        <source>not known: whether %1 is paused on %2</source>
        <translation>inconnu&#xa0;: %1 est-elle suspendue sur %2&#xa0;?</translation>
    </message>
    <message>
        <source>The copy of %1 is %2, not UpToDate</source>
        <translation>La copie de %1 est %2, pas UpToDate</translation>
    </message>
    <message>
        <source>not known</source>
        <translation>inconnu</translation>
    </message>
    <message>
        <source>No verify-alg is configured for %1: set one (sha1, md5) in its file, then adjust</source>
        <translation>Aucun verify-alg n’est configuré pour %1&#xa0;: en mettre un (sha1, md5) dans son fichier, puis l’appliquer (adjust)</translation>
    </message>
    <message>
        <source>The last verification ended %1: %2</source>
        <translation>La dernière vérification s’est terminée %1&#xa0;: %2</translation>
    </message>
    <message>
        <source>The verification ended, but the kernel log does not tell what it found</source>
        <translation>La vérification est terminée, mais le journal du noyau ne dit pas ce qu’elle a trouvé</translation>
    </message>
    <message>
        <source>The verification of %1 was interrupted: %2</source>
        <translation>La vérification de %1 a été interrompue&#xa0;: %2</translation>
    </message>
    <message>
        <source>The verification is not finished</source>
        <translation>La vérification n’est pas terminée</translation>
    </message>
    <message>
        <source>Follow it and read what it found</source>
        <translation>La suivre et lire ce qu’elle a trouvé</translation>
    </message>
    <message>
        <source>%1 is Primary on %2, whose blocks would be overwritten: make it Secondary, or repair the other side</source>
        <translation>%1 est Primary sur %2, dont les blocs seraient écrasés&#xa0;: la passer Secondary, ou réparer l’autre côté</translation>
    </message>
    <message>
        <source>%1 is not Primary on %2: without a Primary DRBD copies nothing when it connects again</source>
        <translation>%1 n’est pas Primary sur %2&#xa0;: sans Primary, DRBD ne copie rien quand il se reconnecte</translation>
    </message>
    <message>
        <source>not known: how much of %1 differs</source>
        <translation>inconnu&#xa0;: combien de %1 diffère</translation>
    </message>
    <message>
        <source>No block of %1 is marked as different: verify it first</source>
        <translation>Aucun bloc de %1 n’est marqué différent&#xa0;: la vérifier d’abord</translation>
    </message>
    <message>
        <source>%1 on %2 are overwritten with what %3 has</source>
        <translation>%1 sur %2 sont écrasés par ce que %3 contient</translation>
    </message>
    <message>
        <source>Connect again: %1&apos;s differing blocks are overwritten</source>
        <translation>Reconnecter&#xa0;: les blocs différents de %1 sont écrasés</translation>
    </message>
    <message>
        <source>Nothing to do: %1 is paused on %2 already</source>
        <translation>Rien à faire&#xa0;: %1 est déjà suspendue sur %2</translation>
    </message>
    <message>
        <source>Until it is resumed only one copy is good: if its node fails, the other cannot take over</source>
        <translation>Jusqu’à la reprise une seule copie est bonne&#xa0;: si son nœud tombe, l’autre ne peut pas prendre le relais</translation>
    </message>
    <message>
        <source>No resync runs: the next one will wait</source>
        <translation>Aucune resynchronisation en cours&#xa0;: la prochaine attendra</translation>
    </message>
    <message>
        <source>Pause on %1</source>
        <translation>Suspendre sur %1</translation>
    </message>
    <message>
        <source>Nothing to do: nobody paused %1 on %2</source>
        <translation>Rien à faire&#xa0;: personne n’a suspendu %1 sur %2</translation>
    </message>
    <message>
        <source>It stays paused by %1 until it is resumed there, too</source>
        <translation>Elle reste suspendue par %1 jusqu’à ce qu’on la reprenne là aussi</translation>
    </message>
    <message>
        <source>It goes on waiting for another resource (resync-after)</source>
        <translation>Elle continue d’attendre une autre ressource (resync-after)</translation>
    </message>
    <message>
        <source>Resume on %1</source>
        <translation>Reprendre sur %1</translation>
    </message>
    <message>
        <source>It only reports and repairs nothing, and it reads both disks whole: guests are slower meanwhile</source>
        <translation>Elle constate et ne répare rien, et lit les deux disques en entier&#xa0;: les VM sont plus lentes pendant ce temps</translation>
    </message>
    <message>
        <source>Start the verification on %1</source>
        <translation>Lancer la vérification sur %1</translation>
    </message>
    <message>
        <source>The device is held open on %1: by a guest, an active volume or an LVM command</source>
        <translation>Le périphérique est tenu ouvert sur %1&#xa0;: par une VM, un volume actif ou une commande LVM</translation>
    </message>
    <message>
        <source>A node does not answer; the copying goes on without being seen</source>
        <translation>Un nœud ne répond pas&#xa0;; la copie continue sans être vue</translation>
    </message>
    <message>
        <source>%1 dropped the connection of %2 again: a new split brain, or somebody disconnected it</source>
        <translation>%1 a de nouveau coupé la connexion de %2&#xa0;: un nouveau split-brain, ou quelqu’un l’a déconnectée</translation>
    </message>
    <message>
        <source>%1 of %2, %3, %4 remaining</source>
        <translation>%1 sur %2, %3, encore %4</translation>
    </message>
    <message>
        <source>%1 of %2, %3</source>
        <translation>%1 sur %2, %3</translation>
    </message>
    <message>
        <source>%1 on %2 is %3, %4, %5; wanted: %6</source>
        <translation>%1 sur %2 est %3, %4, %5&#xa0;; attendu&#xa0;: %6</translation>
    </message>
    <message>
        <source>not known: how much was written on %1 alone</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>inconnu&#xa0;: combien a été écrit sur %1 seul</translation>
    </message>
    <message>
        <source>%1 that were written on %2 alone</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>%1 écrits sur %2 seul</translation>
    </message>
    <message>
        <source>not known: %1 still says %2</source>
        <translation>inconnu&#xa0;: %1 dit encore %2</translation>
    </message>
    <message>
        <source>this is not known to be a split brain: %1</source>
        <translation>rien ne prouve que ce soit un split-brain&#xa0;: %1</translation>
    </message>
    <message>
        <source>not known: the two sides of the resource</source>
        <translation>inconnu&#xa0;: les deux côtés de la ressource</translation>
    </message>
    <message>
        <source>the copy of %1 is %2, only the other is good</source>
        <translation>la copie de %1 est %2, seule l’autre est bonne</translation>
    </message>
    <message>
        <source>neither copy is UpToDate</source>
        <translation>aucune copie n’est UpToDate</translation>
    </message>
    <message>
        <source>This cannot be undone: once %1 is connected, its own writes are overwritten with what %2 has</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>Irréversible&#xa0;: dès que %1 est connecté, ses propres écritures sont écrasées par ce que %2 contient</translation>
    </message>
    <message>
        <source>not known to be a split brain: %1</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>rien ne prouve un split-brain&#xa0;: %1</translation>
    </message>
    <message>
        <source>This is no split brain: %1</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>Ce n’est pas un split-brain&#xa0;: %1</translation>
    </message>
    <message>
        <source>The copy of %1 is %2: it cannot be the one that is kept</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>La copie de %1 est %2&#xa0;: elle ne peut pas être la copie conservée</translation>
    </message>
    <message>
        <source>%1 has no disk to copy to (%2)</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>%1 n’a pas de disque où copier (%2)</translation>
    </message>
    <message>
        <source>not known: which volume groups lie on %1</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>inconnu&#xa0;: quels groupes de volumes sont sur %1</translation>
    </message>
    <message>
        <source>not known: the volumes of %1 on %2</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>inconnu&#xa0;: les volumes de %1 sur %2</translation>
    </message>
    <message>
        <source>The volume group %1 was changed since: its number is %2 on %3, %4 on %5</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>Le groupe de volumes %1 a changé depuis&#xa0;: son numéro est %2 sur %3, %4 sur %5</translation>
    </message>
    <message>
        <source>The volume %1 is on %2 only and would be gone: save it</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>Le volume %1 n’est que sur %2 et disparaîtrait&#xa0;: le sauver</translation>
    </message>
    <message>
        <source>“%1” is no absolute folder</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>«&#xa0;%1&#xa0;» n’est pas un dossier absolu</translation>
    </message>
    <message>
        <source>%1 (%2) are copied to %3 on %4 before</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>%1 (%2) sont copiés avant dans %3 sur %4</translation>
    </message>
    <message>
        <source>Lost: %1</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>Perdu&#xa0;: %1</translation>
    </message>
    <message>
        <source>Neither side is recommended: both hold writes that the other has not</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>Aucun côté n’est recommandé&#xa0;: chacun a des écritures que l’autre n’a pas</translation>
    </message>
    <message>
        <source>The other side would be recommended: %1</source>
        <translation>L’autre côté serait recommandé&#xa0;: %1</translation>
    </message>
    <message>
        <source>Recommended: %1</source>
        <translation>Recommandé&#xa0;: %1</translation>
    </message>
    <message>
        <source>%1 is not apart: nothing to repair</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>%1 n’est pas séparée&#xa0;: rien à réparer</translation>
    </message>
    <message>
        <source>Read the roles of both sides again</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>Relire les rôles des deux côtés</translation>
    </message>
    <message>
        <source>Connect and throw away what %1 wrote alone</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>Connecter et jeter ce que %1 a écrit seul</translation>
    </message>
    <message>
        <source>Follow the resync until both are UpToDate</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>Suivre la resynchronisation jusqu’à UpToDate des deux côtés</translation>
    </message>
    <message>
        <source>not known: which guests run on %1</source>
        <translation>inconnu&#xa0;: quelles VM tournent sur %1</translation>
    </message>
    <message>
        <source>Guest %1 does not run on %2 yet</source>
        <translation>La VM %1 ne tourne pas encore sur %2</translation>
    </message>
    <message>
        <source>Guest %1 is not stopped yet on %2</source>
        <translation>La VM %1 n’est pas encore arrêtée sur %2</translation>
    </message>
    <message>
        <source>%1 is still active on %2</source>
        <translation>%1 est encore actif sur %2</translation>
    </message>
    <message>
        <source>%1 on %2 has another size than the volume</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>%1 sur %2 n’a pas la taille du volume</translation>
    </message>
    <message>
        <source>Disable guest %1 (HA)</source>
        <translation>Désactiver la VM %1 (HA)</translation>
    </message>
    <message>
        <source>Shut guest %1 down</source>
        <translation>Arrêter proprement la VM %1</translation>
    </message>
    <message>
        <source>Enable guest %1 again (HA)</source>
        <translation>Réactiver la VM %1 (HA)</translation>
    </message>
    <message>
        <source>Start guest %1 again</source>
        <translation>Redémarrer la VM %1</translation>
    </message>
    <message>
        <source>Compare the volumes of both sides</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>Comparer les volumes des deux côtés</translation>
    </message>
    <message>
        <source>Look for room in %1 on %2</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>Vérifier la place dans %1 sur %2</translation>
    </message>
    <message>
        <source>Not enough room there: %1 are needed, %2 are free</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>Pas assez de place&#xa0;: il faut %1, %2 sont libres</translation>
    </message>
    <message>
        <source>Activate %1 to read it</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>Activer %1 pour le lire</translation>
    </message>
    <message>
        <source>Copy %1 (%2) to %3</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>Copier %1 (%2) dans %3</translation>
    </message>
    <message>
        <source>Deactivate the volumes of %1 on %2</source>
        <translation>Désactiver les volumes de %1 sur %2</translation>
    </message>
    <message>
        <source>Let LVM of %1 look at its devices again</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>Faire relire ses périphériques à LVM sur %1</translation>
    </message>
    <message>
        <source>See the same volume groups on both sides</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>Constater les mêmes groupes de volumes des deux côtés</translation>
    </message>
    <message>
        <source>The volume groups on %1 and %2 are not the same</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>Les groupes de volumes de %1 et de %2 ne sont pas les mêmes</translation>
    </message>
    <message>
        <source>no block differs</source>
        <translation>aucun bloc ne diffère</translation>
    </message>
    <message numerus="yes">
        <source>%1 differ between the copies, in %n place(s)</source>
        <translation>
            <numerusform>%1 diffèrent entre les copies, à %n endroit</numerusform>
            <numerusform>%1 diffèrent entre les copies, à %n endroits</numerusform>
        </translation>
    </message>
    <message>
        <source>none of it differed at the run before: rather buffers that guests changed while they were sent than a bad disk</source>
        <translation>rien de cela ne différait à la vérification précédente&#xa0;: plutôt des tampons que des VM ont modifiés pendant l’envoi qu’un mauvais disque</translation>
    </message>
    <message>
        <source>all of it differed at the run before, too: suspect the storage of a node</source>
        <translation>tout cela différait déjà à la vérification précédente&#xa0;: soupçonner le stockage d’un nœud</translation>
    </message>
    <message>
        <source>%1 of it differed at the run before, too</source>
        <translation>%1 en différaient déjà à la vérification précédente</translation>
    </message>
    <message>
        <source>no complete verification is known</source>
        <translation>aucune vérification complète n’est connue</translation>
    </message>
    <message>
        <source>%1; %2</source>
        <translation>%1&#xa0;; %2</translation>
    </message>
    <message>
        <source>storage.cfg or the file of a guest, and a line</source>
        <translation>storage.cfg ou le fichier d’une VM, et une ligne</translation>
    </message>
    <message>
        <source>not known: %1 does not tell whether %2 is a member</source>
        <translation>inconnu&#xa0;: %1 ne dit pas si %2 est membre</translation>
    </message>
    <message>
        <source>Let %1 fence %2</source>
        <translation>Faire fencer %2 par %1</translation>
    </message>
    <message>
        <source>The BMC of %1 does not say what was wanted</source>
        <translation>La carte IPMI de %1 ne dit pas ce qui était voulu</translation>
    </message>
    <message>
        <source>Switch %1 on by its BMC</source>
        <translation>Allumer %1 par sa carte IPMI</translation>
    </message>
    <message>
        <source>Switch %1 off by its BMC</source>
        <translation>Éteindre %1 de force par sa carte IPMI</translation>
    </message>
    <message>
        <source>See by its BMC that %1 is off</source>
        <translation>Vérifier par sa carte IPMI que %1 est éteint</translation>
    </message>
    <message>
        <source>By its fence device %1 is rebooted: it comes back by itself, joins again and its copies are resynced</source>
        <translation>Son équipement de fencing redémarre %1&#xa0;: il revient de lui-même, rejoint le cluster et ses copies sont resynchronisées</translation>
    </message>
    <message>
        <source>By its fence device %1 stays off until somebody switches it on</source>
        <translation>Son équipement de fencing laisse %1 éteint jusqu’à ce que quelqu’un l’allume</translation>
    </message>
    <message>
        <source>The BMC of %1 did not answer the last time it was asked: %2</source>
        <translation>La carte IPMI de %1 n’a pas répondu la dernière fois qu’elle a été interrogée&#xa0;: %2</translation>
    </message>
    <message>
        <source>%1 is no node of this cluster</source>
        <translation>%1 n’est pas un nœud de ce cluster</translation>
    </message>
    <message>
        <source>%1 is a member of the cluster: the other node would take it for dead, fence it, and a reboot action would switch it on again. Let it leave the cluster first, or fence it</source>
        <translation>%1 est membre du cluster&#xa0;: l’autre nœud le croirait mort, le fencerait, et une action reboot le rallumerait. Faites-lui d’abord quitter le cluster, ou fencez-le</translation>
    </message>
    <message>
        <source>Not known: whether %1 is a member of the cluster</source>
        <translation>Inconnu&#xa0;: si %1 est membre du cluster</translation>
    </message>
    <message>
        <source>Fence %1</source>
        <translation>Fencer %1</translation>
    </message>
    <message>
        <source>cluster.conf has no fence device for %1: the cluster cannot fence it</source>
        <translation>cluster.conf n’a pas d’équipement de fencing pour %1&#xa0;: le cluster ne peut pas le fencer</translation>
    </message>
    <message>
        <source>See %1 come back and join</source>
        <translation>Voir %1 revenir et rejoindre le cluster</translation>
    </message>
    <message>
        <source>Switch %1 on</source>
        <translation>Allumer %1</translation>
    </message>
    <message>
        <source>Switch %1 off</source>
        <translation>Éteindre %1 de force</translation>
    </message>
    <message>
        <source>%1 runs: it answers</source>
        <translation>%1 est en marche&#xa0;: il répond</translation>
    </message>
    <message>
        <source>See %1 boot and join</source>
        <translation>Voir %1 démarrer et rejoindre le cluster</translation>
    </message>
    <message>
        <source>Not known: whether the cluster keeps its quorum without %1; no other node tells its votes</source>
        <translation>Inconnu&#xa0;: si le cluster garde son quorum sans %1&#xa0;; aucun autre nœud ne donne ses votes</translation>
    </message>
    <message>
        <source>Without %1 there are %2 votes of the %3 needed: the cluster would lose its quorum and stop every HA guest</source>
        <translation>Sans %1 il reste %2 votes sur les %3 nécessaires&#xa0;: le cluster perdrait son quorum et arrêterait toutes les VM HA</translation>
    </message>
    <message>
        <source>Not known: whether a node is being fenced already; %1 does not tell its fence domain</source>
        <translation>Inconnu&#xa0;: si un nœud est déjà en cours de fencing&#xa0;; %1 ne donne pas son domaine de fencing</translation>
    </message>
    <message>
        <source>%1 is fencing a node right now: one at a time, and never both</source>
        <translation>%1 est en train de fencer un nœud&#xa0;: un à la fois, et jamais les deux</translation>
    </message>
    <message>
        <source>%1 has the only good copy of %2: without it nobody can go on with these data</source>
        <translation>%1 a la seule bonne copie de %2&#xa0;: sans lui, personne ne peut continuer avec ces données</translation>
    </message>
    <message>
        <source>%1 is not connected: what %2 wrote since then is on %2 only, and guests started elsewhere would go on with older data</source>
        <translation>%1 n’est pas connectée&#xa0;: ce que %2 a écrit depuis n’est que sur %2, et des VM démarrées ailleurs repartiraient sur des données plus anciennes</translation>
    </message>
    <message>
        <source>Not known: who has a good copy of %1</source>
        <translation>Inconnu&#xa0;: qui a une bonne copie de %1</translation>
    </message>
    <message>
        <source>let the cluster fence a node</source>
        <translation>faire fencer un nœud par le cluster</translation>
    </message>
    <message>
        <source>switch a machine by its BMC</source>
        <translation>allumer ou éteindre une machine par sa carte IPMI</translation>
    </message>
    <message>
        <source>one CLUSTER and one NODE are needed</source>
        <translation>il faut un CLUSTER et un NODE</translation>
    </message>
    <message>
        <source>%1 has quorum: the file can be activated as usual, which is safer</source>
        <translation>%1 a le quorum&#xa0;: le fichier peut être activé normalement, ce qui est plus sûr</translation>
    </message>
    <message>
        <source>cman does not run on %1, so there are no votes to lower there</source>
        <translation>cman ne tourne pas sur %1&#xa0;: il n’y a pas de votes à y abaisser</translation>
    </message>
    <message>
        <source>That %1 is off is not proven by its BMC: two nodes that both have quorum destroy the guests&apos; disks</source>
        <translation>Que %1 soit éteint n’est pas attesté par sa carte IPMI&#xa0;: deux nœuds qui ont chacun le quorum détruisent les disques des VM</translation>
    </message>
    <message>
        <source>With quorum, %1 fences who is missing and starts the guests under HA: a fence by reboot switches the other node on again</source>
        <translation>Avec le quorum, %1 fence le nœud absent et démarre les VM en HA&#xa0;: un fencing par reboot rallume l’autre nœud</translation>
    </message>
    <message>
        <source>cman runs on %1: stop rgmanager and cman there first, its pmxcfs would not agree with the others</source>
        <translation>cman tourne sur %1&#xa0;: y arrêter d’abord rgmanager et cman, son pmxcfs ne serait pas d’accord avec les autres</translation>
    </message>
    <message>
        <source>%1 does not answer: it needs the same /etc/cluster/cluster.conf before cman is started there, and without it %2 may stay without quorum</source>
        <translation>%1 ne répond pas&#xa0;: il lui faut le même /etc/cluster/cluster.conf avant que cman y démarre, et sans lui %2 peut rester sans quorum</translation>
    </message>
    <message>
        <source>While pmxcfs is stopped there is no /etc/pve on %1: guests that run go on, none can be started or moved</source>
        <translation>Tant que pmxcfs est arrêté, %1 n’a pas de /etc/pve&#xa0;: les VM en marche continuent, aucune ne peut être démarrée ni déplacée</translation>
    </message>
    <message>
        <source>%1 does not answer</source>
        <translation>%1 ne répond pas</translation>
    </message>
    <message>
        <source>Rescue: version %1 of cluster.conf on %2 alone</source>
        <translation>Secours&#xa0;: version %1 de cluster.conf sur %2 seul</translation>
    </message>
    <message>
        <source>Rescue: version %1 of cluster.conf without cluster</source>
        <translation>Secours&#xa0;: version %1 de cluster.conf hors cluster</translation>
    </message>
    <message>
        <source>stopped</source>
        <translation>arrêté</translation>
    </message>
    <message>
        <source>See twice that %1 is off</source>
        <translation>Voir deux fois que %1 est éteint</translation>
    </message>
    <message>
        <source>%1 has no quorum yet</source>
        <translation>%1 n’a pas encore le quorum</translation>
    </message>
    <message>
        <source>Lower the votes that are needed, so that %1 alone has quorum and may write</source>
        <translation>Abaisser les votes nécessaires pour que %1 seul ait le quorum et puisse écrire</translation>
    </message>
    <message>
        <source>Let %1 validate the new file</source>
        <translation>Faire valider le nouveau fichier par %1</translation>
    </message>
    <message>
        <source>Stop pmxcfs on %1, which waits for a quorum that cannot come</source>
        <translation>Arrêter pmxcfs sur %1, qui attend un quorum qui ne peut pas venir</translation>
    </message>
    <message>
        <source>/etc/pve is still there on %1</source>
        <translation>/etc/pve est encore là sur %1</translation>
    </message>
    <message>
        <source>Start pmxcfs on %1 without the cluster: there it may write without quorum</source>
        <translation>Démarrer pmxcfs sur %1 hors cluster&#xa0;: il peut alors écrire sans quorum</translation>
    </message>
    <message>
        <source>Restore cluster.conf in /etc/pve of %1</source>
        <translation>Restaurer cluster.conf dans /etc/pve de %1</translation>
    </message>
    <message>
        <source>Start pmxcfs on %1 as it was</source>
        <translation>Démarrer pmxcfs sur %1 comme avant</translation>
    </message>
    <message>
        <source>Put it where cman of %1 reads it, and compare: every node must start with the same file</source>
        <translation>Le placer là où cman de %1 le lit, et comparer&#xa0;: chaque nœud doit démarrer avec le même fichier</translation>
    </message>
    <message>
        <source>Start cman on %1 and see that it runs %2</source>
        <translation>Démarrer cman sur %1 et voir qu’il utilise la version %2</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <translation>%1 de %2</translation>
    </message>
    <message>
        <source>compare, activate and look back at versions of cluster.conf</source>
        <translation>comparer, activer et retrouver des versions de cluster.conf</translation>
    </message>
    <message>
        <source>%1 is not in any file on the nodes, and passwords are not kept: roll back in the window, which asks for it</source>
        <translation>%1 n’est dans aucun fichier des nœuds, et les mots de passe ne sont pas conservés&#xa0;: revenir en arrière dans la fenêtre, qui le demande</translation>
    </message>
    <message>
        <source>one CLUSTER and one VERSION are needed</source>
        <translation>il faut un CLUSTER et une VERSION</translation>
    </message>
    <message>
        <source>nothing to rescue: a node has quorum, or none answers</source>
        <translation>rien à secourir&#xa0;: un nœud a le quorum, ou aucun ne répond</translation>
    </message>
    <message>
        <source>diff takes two files, or a cluster and two of its versions</source>
        <translation>diff prend deux fichiers, ou un cluster et deux de ses versions</translation>
    </message>
    <message>
        <source>committed</source>
        <translation>enregistrée</translation>
    </message>
    <message>
        <source>pending</source>
        <translation>en attente</translation>
    </message>
    <message>
        <source>%1 (%2)</source>
        <translation>%1 (%2)</translation>
    </message>
    <message>
        <source>not well-formed</source>
        <translation>mal formée</translation>
    </message>
    <message>
        <source>now: %1</source>
        <translation>maintenant&#xa0;: %1</translation>
    </message>
    <message>
        <source>activated by %1 on %2, %3: %4</source>
        <translation>activée par %1 sur %2, %3&#xa0;: %4</translation>
    </message>
    <message>
        <source>No version was seen yet.</source>
        <translation>Aucune version n’a encore été vue.</translation>
    </message>
    <message>
        <source>one CLUSTER is needed</source>
        <translation>il faut un CLUSTER</translation>
    </message>
    <message>
        <source>no node shows such a file: %1</source>
        <translation>aucun nœud ne montre un tel fichier&#xa0;: %1</translation>
    </message>
    <message>
        <source>no version %1 of cluster.conf is kept</source>
        <translation>aucune version %1 de cluster.conf n’est conservée</translation>
    </message>
    <message>
        <source>%1 different files had version %2: name one of %3</source>
        <translation>%1 fichiers différents avaient la version %2&#xa0;: en nommer un parmi %3</translation>
    </message>
    <message>
        <source>%1 is damaged and cannot be put aside</source>
        <translation>%1 est endommagé et ne peut être mis de côté</translation>
    </message>
    <message>
        <source>See both sides connected at the end</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>Voir les deux côtés connectés à la fin</translation>
    </message>
    <message>
        <source>%1 of %2 are copied</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>%1 sur %2 copiés</translation>
    </message>
    <message>
        <source>ipmitool is not installed there</source>
        <translation>ipmitool n’y est pas installé</translation>
    </message>
    <message>
        <source>%1 could not fence %2 now: %3</source>
        <translation>%1 ne pourrait pas fencer %2 maintenant&#xa0;: %3</translation>
    </message>
    <message>
        <source>the size of a file was expected in the answer</source>
        <translation>la taille d’un fichier était attendue dans la réponse</translation>
    </message>
    <message>
        <source>the whole configuration of the cluster</source>
        <translation>toute la configuration du cluster</translation>
    </message>
    <message>
        <source>name of the cluster, at most 15 characters; never changed while it runs</source>
        <translation>nom du cluster, 15 caractères au plus&#xa0;; jamais changé pendant qu’il tourne</translation>
    </message>
    <message>
        <source>raised with each change, or the nodes keep the old one</source>
        <translation>augmentée à chaque changement, sinon les nœuds gardent l’ancienne</translation>
    </message>
    <message>
        <source>membership and quorum</source>
        <translation>membres et quorum</translation>
    </message>
    <message>
        <source>1: a single node of two is quorate; never with a quorum disk</source>
        <translation>1&#xa0;: un seul nœud sur deux a le quorum&#xa0;; jamais avec un disque de quorum</translation>
    </message>
    <message>
        <source>votes of all nodes and of the quorum disk together; more than half of them are the quorum</source>
        <translation>votes de tous les nœuds et du disque de quorum ensemble&#xa0;; plus de la moitié fait le quorum</translation>
    </message>
    <message>
        <source>how the nodes talk: udp (multicast), udpu (unicast), udpb (broadcast)</source>
        <translation>comment les nœuds se parlent&#xa0;: udp (multicast), udpu (unicast), udpb (broadcast)</translation>
    </message>
    <message>
        <source>key that the traffic of the cluster is signed with</source>
        <translation>clé qui signe le trafic du cluster</translation>
    </message>
    <message>
        <source>multicast address of the cluster, when the computed one does not fit</source>
        <translation>adresse multicast du cluster, quand celle qui est calculée ne convient pas</translation>
    </message>
    <message>
        <source>times and rings of the cluster&apos;s own protocol</source>
        <translation>temps et anneaux du protocole du cluster</translation>
    </message>
    <message>
        <source>milliseconds without an answer after which a node is given up</source>
        <translation>millisecondes sans réponse après lesquelles un nœud est abandonné</translation>
    </message>
    <message>
        <source>quorum disk: a small shared disk that has votes</source>
        <translation>disque de quorum&#xa0;: un petit disque partagé qui a des votes</translation>
    </message>
    <message>
        <source>label that mkqdisk wrote; it finds the disk under any device name</source>
        <translation>étiquette écrite par mkqdisk&#xa0;; elle retrouve le disque sous n’importe quel nom</translation>
    </message>
    <message>
        <source>device of the disk; its name may change with each boot, the label does not</source>
        <translation>périphérique du disque&#xa0;; son nom peut changer à chaque démarrage, pas l’étiquette</translation>
    </message>
    <message>
        <source>seconds between two writes of each node on the disk</source>
        <translation>secondes entre deux écritures de chaque nœud sur le disque</translation>
    </message>
    <message>
        <source>missed intervals after which a node is declared dead</source>
        <translation>intervalles manqués après lesquels un nœud est déclaré mort</translation>
    </message>
    <message>
        <source>votes of the disk; nodes minus one</source>
        <translation>votes du disque&#xa0;; nombre de nœuds moins un</translation>
    </message>
    <message>
        <source>score of the heuristics below which a node gives the disk up</source>
        <translation>score des heuristiques en dessous duquel un nœud renonce au disque</translation>
    </message>
    <message>
        <source>1: only the master counts the disk&apos;s votes, which ends a fence race; not with heuristics</source>
        <translation>1&#xa0;: seul le maître compte les votes du disque, ce qui règle un duel de fencing&#xa0;; pas avec des heuristiques</translation>
    </message>
    <message>
        <source>0: a node that no longer writes on the disk is not removed for it</source>
        <translation>0&#xa0;: un nœud qui n’écrit plus sur le disque n’est pas exclu pour autant</translation>
    </message>
    <message>
        <source>0: a node whose score is too low does not reboot</source>
        <translation>0&#xa0;: un nœud au score trop bas ne redémarre pas</translation>
    </message>
    <message>
        <source>a program whose success counts for this node&apos;s score</source>
        <translation>un programme dont le succès compte pour le score de ce nœud</translation>
    </message>
    <message>
        <source>command that is run; exit status 0 is a success</source>
        <translation>commande exécutée&#xa0;; le code de sortie 0 est un succès</translation>
    </message>
    <message>
        <source>when fenced waits, and for what</source>
        <translation>quand fenced attend, et quoi</translation>
    </message>
    <message>
        <source>seconds to wait for a node that boots before it is fenced</source>
        <translation>secondes à attendre un nœud qui démarre avant de le fencer</translation>
    </message>
    <message>
        <source>seconds to wait before a failed node is fenced</source>
        <translation>secondes à attendre avant de fencer un nœud en panne</translation>
    </message>
    <message>
        <source>the nodes of the cluster</source>
        <translation>les nœuds du cluster</translation>
    </message>
    <message>
        <source>one node, and how it is fenced</source>
        <translation>un nœud, et comment il est fencé</translation>
    </message>
    <message>
        <source>host name of the node; its address is that of the cluster network</source>
        <translation>nom du nœud&#xa0;; son adresse est celle du réseau du cluster</translation>
    </message>
    <message>
        <source>number of the node, its own and never changed</source>
        <translation>numéro du nœud, à lui seul et jamais changé</translation>
    </message>
    <message>
        <source>votes of the node, 1 as a rule</source>
        <translation>votes du nœud, 1 en règle générale</translation>
    </message>
    <message>
        <source>name of the node on a second ring</source>
        <translation>nom du nœud sur un second anneau</translation>
    </message>
    <message>
        <source>methods to fence this node, tried in order</source>
        <translation>méthodes pour fencer ce nœud, essayées dans l’ordre</translation>
    </message>
    <message>
        <source>one way to fence the node: all its devices must succeed</source>
        <translation>une façon de fencer le nœud&#xa0;: tous ses équipements doivent réussir</translation>
    </message>
    <message>
        <source>name of the method, its own on this node</source>
        <translation>nom de la méthode, unique sur ce nœud</translation>
    </message>
    <message>
        <source>use of a fence device by this method</source>
        <translation>emploi d’un équipement de fencing par cette méthode</translation>
    </message>
    <message>
        <source>name of a &lt;fencedevice&gt;</source>
        <translation>nom d’un &lt;fencedevice&gt;</translation>
    </message>
    <message>
        <source>outlet or plug of this node on the device</source>
        <translation>prise de ce nœud sur l’équipement</translation>
    </message>
    <message>
        <source>the fence devices that methods use by name</source>
        <translation>les équipements de fencing que les méthodes emploient par leur nom</translation>
    </message>
    <message>
        <source>a BMC or a power strip, and how it is reached</source>
        <translation>une carte IPMI ou un bandeau de prises, et comment l’atteindre</translation>
    </message>
    <message>
        <source>name by which methods use it</source>
        <translation>nom par lequel les méthodes l’emploient</translation>
    </message>
    <message>
        <source>program that knows this kind of device, fence_ipmilan for IPMI</source>
        <translation>programme qui connaît ce genre d’équipement, fence_ipmilan pour IPMI</translation>
    </message>
    <message>
        <source>address of the device</source>
        <translation>adresse de l’équipement</translation>
    </message>
    <message>
        <source>port of the device, when it is not the usual one</source>
        <translation>port de l’équipement, quand ce n’est pas l’habituel</translation>
    </message>
    <message>
        <source>user of the device, with the right to switch the power</source>
        <translation>utilisateur de l’équipement, avec le droit de commander l’alimentation</translation>
    </message>
    <message>
        <source>password of that user, readable by everybody who can read this file</source>
        <translation>mot de passe de cet utilisateur, lisible par qui peut lire ce fichier</translation>
    </message>
    <message>
        <source>program on the node that prints the password</source>
        <translation>programme du nœud qui affiche le mot de passe</translation>
    </message>
    <message>
        <source>1: IPMI 2.0, which newer boards ask for</source>
        <translation>1&#xa0;: IPMI 2.0, que les cartes récentes exigent</translation>
    </message>
    <message>
        <source>how the password is sent: md5, password or none</source>
        <translation>comment le mot de passe est envoyé&#xa0;: md5, password ou none</translation>
    </message>
    <message>
        <source>privilege asked of the board: operator is enough to switch the power</source>
        <translation>privilège demandé à la carte&#xa0;: operator suffit pour commander l’alimentation</translation>
    </message>
    <message>
        <source>seconds to wait after a switching before the state is read</source>
        <translation>secondes à attendre après une commande avant de lire l’état</translation>
    </message>
    <message>
        <source>seconds to wait before fencing; protects the node that carries it in a fence race</source>
        <translation>secondes à attendre avant de fencer&#xa0;; protège le nœud qui le porte dans un duel de fencing</translation>
    </message>
    <message>
        <source>reboot (usual) or off: whether the victim comes back by itself</source>
        <translation>reboot (habituel) ou off&#xa0;: si la victime revient d’elle-même</translation>
    </message>
    <message>
        <source>what rgmanager keeps running</source>
        <translation>ce que rgmanager maintient en marche</translation>
    </message>
    <message>
        <source>a guest of Proxmox VE under HA</source>
        <translation>une VM de Proxmox VE en HA</translation>
    </message>
    <message>
        <source>number of the guest</source>
        <translation>numéro de la VM</translation>
    </message>
    <message>
        <source>1: started with the cluster; 0: only by hand</source>
        <translation>1&#xa0;: démarrée avec le cluster&#xa0;; 0&#xa0;: seulement à la main</translation>
    </message>
    <message>
        <source>after a failure: restart here, relocate to another node, or disable</source>
        <translation>après une panne&#xa0;: restart ici, relocate sur un autre nœud, ou disable</translation>
    </message>
    <message>
        <source>failover domain: which nodes may run it, and in which order</source>
        <translation>domaine de bascule&#xa0;: quels nœuds peuvent le porter, et dans quel ordre</translation>
    </message>
    <message>
        <source>nodes that may run a service, with their order</source>
        <translation>nœuds qui peuvent porter un service, avec leur ordre</translation>
    </message>
    <message>
        <source>1: the service stays where it is when a better node comes back</source>
        <translation>1&#xa0;: le service reste où il est quand un meilleur nœud revient</translation>
    </message>
    <message>
        <source>what the daemons write down, and where</source>
        <translation>ce que les démons notent, et où</translation>
    </message>
    <message>
        <source>This file is in ISO 8859-1, which does not have this character</source>
        <translation>Ce fichier est en ISO 8859-1, qui n’a pas ce caractère</translation>
    </message>
    <message>
        <source>every node has a fence method already</source>
        <translation>chaque nœud a déjà une méthode de fencing</translation>
    </message>
    <message>
        <source>the address of a BMC is needed</source>
        <translation>il faut l’adresse d’une carte IPMI</translation>
    </message>
    <message>
        <source>Look at it on the cluster itself</source>
        <translation>Vérifier sur le cluster lui-même</translation>
    </message>
    <message>
        <source>no node tells whether %1 is a member of the cluster</source>
        <translation>aucun nœud ne dit si %1 est membre du cluster</translation>
    </message>
    <message>
        <source>the BMC of %1 says that it is off</source>
        <translation>la carte IPMI de %1 le dit éteint</translation>
    </message>
    <message>
        <source>the BMC of %1 says that it is on</source>
        <translation>la carte IPMI de %1 le dit allumé</translation>
    </message>
    <message>
        <source>the BMC of %1 does not tell</source>
        <translation>la carte IPMI de %1 ne le dit pas</translation>
    </message>
    <message>
        <source>%1 does not tell what runs on it</source>
        <translation>%1 ne dit pas ce qui tourne sur lui</translation>
    </message>
    <message>
        <source>no guest runs on %1</source>
        <translation>aucune VM ne tourne sur %1</translation>
    </message>
    <message>
        <source>on %1 there still run: %2</source>
        <translation>sur %1 tournent encore&#xa0;: %2</translation>
    </message>
    <message>
        <source>not known: where guest %1 runs</source>
        <translation>inconnu&#xa0;: où tourne la VM %1</translation>
    </message>
    <message>
        <source>guest %1 runs nowhere (HA service: %2)</source>
        <translation>la VM %1 ne tourne nulle part (service HA&#xa0;: %2)</translation>
    </message>
    <message>
        <source>guest %1 runs on %2 (HA service: %3)</source>
        <translation>la VM %1 tourne sur %2 (service HA&#xa0;: %3)</translation>
    </message>
    <message>
        <source>rgmanager gave up: the service has failed</source>
        <translation>rgmanager a renoncé&#xa0;: le service a échoué</translation>
    </message>
    <message>
        <source>rgmanager knows no such service</source>
        <translation>rgmanager ne connaît pas ce service</translation>
    </message>
    <message>
        <source>rgmanager would wait for itself</source>
        <translation>rgmanager s’attendrait lui-même</translation>
    </message>
    <message>
        <source>rgmanager is busy or locked: try again later</source>
        <translation>rgmanager est occupé ou verrouillé&#xa0;: réessayer plus tard</translation>
    </message>
    <message>
        <source>the service is in no state for it</source>
        <translation>l’état du service ne le permet pas</translation>
    </message>
    <message>
        <source>rgmanager has no quorum</source>
        <translation>rgmanager n’a pas le quorum</translation>
    </message>
    <message>
        <source>the service is frozen</source>
        <translation>le service est gelé</translation>
    </message>
    <message>
        <source>rgmanager does not run on the target</source>
        <translation>rgmanager ne tourne pas sur la cible</translation>
    </message>
    <message>
        <source>a fencing is not ended yet</source>
        <translation>un fencing n’est pas terminé</translation>
    </message>
    <message>
        <source>its failover domain forbids that node</source>
        <translation>son domaine de bascule interdit ce nœud</translation>
    </message>
    <message>
        <source>it must be alone on its node</source>
        <translation>il doit être seul sur son nœud</translation>
    </message>
    <message>
        <source>it did not work there; it runs where it was</source>
        <translation>cela n’a pas marché là-bas&#xa0;; il tourne où il était</translation>
    </message>
    <message>
        <source>rgmanager permits it to root only</source>
        <translation>rgmanager ne le permet qu’à root</translation>
    </message>
    <message>
        <source>rgmanager says: %1</source>
        <translation>rgmanager dit&#xa0;: %1</translation>
    </message>
    <message>
        <source>Refused on %1: %2</source>
        <translation>Refusé sur %1&#xa0;: %2</translation>
    </message>
    <message>
        <source>%1 waits for a node to be fenced</source>
        <translation>%1 attend le fencing d’un nœud</translation>
    </message>
    <message>
        <source>%1 is no member of a cluster with quorum</source>
        <translation>%1 n’est pas membre d’un cluster qui a le quorum</translation>
    </message>
    <message>
        <source>%1 does not answer: how it is, is not known</source>
        <translation>%1 ne répond pas&#xa0;: son état est inconnu</translation>
    </message>
    <message>
        <source>Not known: where %1 runs; not every node tells</source>
        <translation>Inconnu&#xa0;: où tourne %1&#xa0;; tous les nœuds ne le disent pas</translation>
    </message>
    <message>
        <source>%1 runs on %2 at once</source>
        <translation>%1 tourne à la fois sur %2</translation>
    </message>
    <message>
        <source>%1 does not run</source>
        <translation>%1 ne tourne pas</translation>
    </message>
    <message>
        <source>%1 runs on %2 already</source>
        <translation>%1 tourne déjà sur %2</translation>
    </message>
    <message>
        <source>not known: the state of %1</source>
        <translation>inconnu&#xa0;: l’état de %1</translation>
    </message>
    <message>
        <source>%1 is %2 on %3</source>
        <translation>%1 est %2 sur %3</translation>
    </message>
    <message>
        <source>Start %1</source>
        <translation>Démarrer %1</translation>
    </message>
    <message>
        <source>Shut %1 down</source>
        <translation>Arrêter %1 proprement</translation>
    </message>
    <message>
        <source>Reset %1</source>
        <translation>Reset matériel de %1</translation>
    </message>
    <message>
        <source>Stop %1 hard</source>
        <translation>Arrêt forcé de %1</translation>
    </message>
    <message>
        <source>Start %1 on %2</source>
        <translation>Démarrer %1 sur %2</translation>
    </message>
    <message>
        <source>Let %1 on %2 shut itself down</source>
        <translation>Laisser %1 sur %2 s’arrêter proprement</translation>
    </message>
    <message>
        <source>As by its mains plug: what %1 has not written is lost. Shut it down where it still answers</source>
        <translation>Comme en débranchant la prise&#xa0;: ce que %1 n’a pas écrit est perdu. L’arrêter proprement si elle répond encore</translation>
    </message>
    <message>
        <source>Cut the power of %1 on %2</source>
        <translation>Couper l’alimentation de %1 sur %2</translation>
    </message>
    <message>
        <source>As by its reset button: what %1 has not written is lost</source>
        <translation>Comme par le bouton reset&#xa0;: ce que %1 n’a pas écrit est perdu</translation>
    </message>
    <message>
        <source>Press the reset button of %1 on %2</source>
        <translation>Appuyer sur le bouton reset de %1 sur %2</translation>
    </message>
    <message>
        <source>There is no guest %1</source>
        <translation>Il n’y a pas de VM %1</translation>
    </message>
    <message>
        <source>Enable the HA service of %1</source>
        <translation>Activer le service HA de %1</translation>
    </message>
    <message>
        <source>Disable the HA service of %1</source>
        <translation>Désactiver le service HA de %1</translation>
    </message>
    <message>
        <source>Relocate %1 to %2, with an outage</source>
        <translation>Déplacer %1 vers %2 avec arrêt</translation>
    </message>
    <message>
        <source>Restart %1 by rgmanager</source>
        <translation>Redémarrer %1 par rgmanager</translation>
    </message>
    <message>
        <source>Freeze the HA service of %1</source>
        <translation>Geler le service HA de %1</translation>
    </message>
    <message>
        <source>Thaw the HA service of %1</source>
        <translation>Dégeler le service HA de %1</translation>
    </message>
    <message>
        <source>%1 is frozen: thaw it first</source>
        <translation>%1 est gelé&#xa0;: le dégeler d’abord</translation>
    </message>
    <message>
        <source>Let rgmanager start %1</source>
        <translation>Faire démarrer %1 par rgmanager</translation>
    </message>
    <message>
        <source>Let rgmanager stop %1 and leave it stopped</source>
        <translation>Faire arrêter %1 par rgmanager, et le laisser arrêté</translation>
    </message>
    <message>
        <source>%1 is %2: rgmanager starts it only after it was disabled</source>
        <translation>%1 est %2&#xa0;: rgmanager ne le démarre qu’après l’avoir désactivé</translation>
    </message>
    <message>
        <source>%1 is %2 already</source>
        <translation>%1 est déjà %2</translation>
    </message>
    <message>
        <source>%1 is %2: bring it out of that with its own action</source>
        <translation>%1 est %2&#xa0;: une action à part l’en sort</translation>
    </message>
    <message>
        <source>%1 is %2: only what is started is relocated</source>
        <translation>%1 est %2&#xa0;: seul un service started est déplacé</translation>
    </message>
    <message>
        <source>%1 is shut down here and started there: an outage. A live migration has none</source>
        <translation>%1 est arrêtée ici et démarrée là-bas&#xa0;: une interruption de service. Une migration à chaud n’en a pas</translation>
    </message>
    <message>
        <source>Let rgmanager stop %1 and start it on the other node</source>
        <translation>Faire arrêter %1 par rgmanager, et démarrer sur l’autre nœud</translation>
    </message>
    <message>
        <source>%1 is %2: only what is started is restarted</source>
        <translation>%1 est %2&#xa0;: seul un service started est redémarré</translation>
    </message>
    <message>
        <source>%1 is shut down and started again: an outage</source>
        <translation>%1 est arrêtée puis redémarrée&#xa0;: une interruption de service</translation>
    </message>
    <message>
        <source>Let rgmanager restart %1 in place</source>
        <translation>Faire redémarrer %1 sur place par rgmanager</translation>
    </message>
    <message>
        <source>%1 is frozen already</source>
        <translation>%1 est déjà gelé</translation>
    </message>
    <message>
        <source>%1 is not frozen</source>
        <translation>%1 n’est pas gelé</translation>
    </message>
    <message>
        <source>While it is frozen rgmanager neither watches %1 nor starts it again when its node dies</source>
        <translation>Tant que le service est gelé, rgmanager ne surveille pas %1 et ne la redémarre pas si son nœud meurt</translation>
    </message>
    <message>
        <source>Let rgmanager leave %1 alone</source>
        <translation>Dire à rgmanager de ne plus s’occuper de %1</translation>
    </message>
    <message>
        <source>Let rgmanager watch %1 again</source>
        <translation>Dire à rgmanager de surveiller de nouveau %1</translation>
    </message>
    <message>
        <source>See on every node that %1 runs nowhere</source>
        <translation>Voir sur chaque nœud que %1 ne tourne nulle part</translation>
    </message>
    <message>
        <source>%1 is %2, not failed</source>
        <translation>%1 est %2, et non failed</translation>
    </message>
    <message>
        <source>Every node told that no process of %1 is left; it is disabled, looked at again and enabled</source>
        <translation>Chaque nœud dit qu’il ne reste aucun processus de %1&#xa0;; son service est désactivé, vérifié de nouveau, puis activé</translation>
    </message>
    <message>
        <source>Not known: the state of %1; rgmanager tells nothing</source>
        <translation>Inconnu&#xa0;: l’état de %1&#xa0;; rgmanager ne dit rien</translation>
    </message>
    <message>
        <source>%1 is not under HA</source>
        <translation>%1 n’est pas en HA</translation>
    </message>
    <message>
        <source>rgmanager runs on no node that has quorum and answers</source>
        <translation>rgmanager ne tourne sur aucun nœud qui a le quorum et répond</translation>
    </message>
    <message>
        <source>%1 does not use protocol C</source>
        <translation>%1 n’utilise pas le protocole C</translation>
    </message>
    <message>
        <source>%1 is not Primary on both nodes: a migration opens it on both</source>
        <translation>%1 n’est pas Primary sur les deux nœuds&#xa0;: une migration l’ouvre sur les deux</translation>
    </message>
    <message>
        <source>Not known: the state of %1 on both nodes</source>
        <translation>Inconnu&#xa0;: l’état de %1 sur les deux nœuds</translation>
    </message>
    <message>
        <source>%1 is %2 on %3 and %4 on %5</source>
        <translation>%1 est %2 sur %3 et %4 sur %5</translation>
    </message>
    <message>
        <source>%1 is not Connected, or a resync of it runs: the copies are not one</source>
        <translation>%1 n’est pas Connected, ou une resynchronisation est en cours&#xa0;: les copies ne sont pas identiques</translation>
    </message>
    <message>
        <source>The drive %1 of %2 holds %3, which is on its node alone: eject it</source>
        <translation>Le lecteur %1 de %2 contient %3, qui n’est que sur son nœud&#xa0;: l’éjecter</translation>
    </message>
    <message>
        <source>The disk %1 of %2 is on its node alone: %3</source>
        <translation>Le disque %1 de %2 n’est que sur son nœud&#xa0;: %3</translation>
    </message>
    <message>
        <source>%1 is not known to see the volume group %2 with the disk %3 of %4</source>
        <translation>On ne sait pas si %1 voit le groupe de volumes %2, où est le disque %3 de %4</translation>
    </message>
    <message>
        <source>The disk %1 of %2 is in the volume group %3, which is on no DRBD resource: it must be the same on both nodes</source>
        <translation>Le disque %1 de %2 est dans le groupe de volumes %3, qui n’est sur aucune ressource DRBD&#xa0;: il doit être le même sur les deux nœuds</translation>
    </message>
    <message>
        <source>Not known: where the disks of %1 lie</source>
        <translation>Inconnu&#xa0;: où sont les disques de %1</translation>
    </message>
    <message>
        <source>%1 stands still after an I/O error</source>
        <translation>%1 est arrêtée par une erreur d’entrée-sortie</translation>
    </message>
    <message>
        <source>There is no other node to go to</source>
        <translation>Il n’y a pas d’autre nœud où aller</translation>
    </message>
    <message>
        <source>Migrate %1 to %2</source>
        <translation>Migrer %1 vers %2</translation>
    </message>
    <message>
        <source>Not known: what runs on %1</source>
        <translation>Inconnu&#xa0;: ce qui tourne sur %1</translation>
    </message>
    <message>
        <source>No guest runs on %1</source>
        <translation>Aucune VM ne tourne sur %1</translation>
    </message>
    <message>
        <source>%1 is locked: %2</source>
        <translation>%1 est verrouillée&#xa0;: %2</translation>
    </message>
    <message>
        <source>%1 uses devices of %2: %3</source>
        <translation>%1 utilise des périphériques de %2&#xa0;: %3</translation>
    </message>
    <message>
        <source>%1 uses the processor as it is (cpu: host), and the nodes have different ones: %2, %3</source>
        <translation>%1 utilise le processeur tel quel («&#xa0;host&#xa0;»), et les nœuds en ont de différents&#xa0;: %2, %3</translation>
    </message>
    <message>
        <source>%1 has %2 of memory free, %3 are needed</source>
        <translation>%1 a %2 de mémoire libre, il en faut %3</translation>
    </message>
    <message>
        <source>Ask for locks, devices and processor on %1, for free memory on %2</source>
        <translation>Demander verrous, périphériques et processeur sur %1, mémoire libre sur %2</translation>
    </message>
    <message>
        <source>%1 was not migrated: %2 (%3)</source>
        <translation>%1 n’a pas été migrée&#xa0;: %2 (%3)</translation>
    </message>
    <message>
        <source>Migrate %1 from %2 to %3</source>
        <translation>Migrer %1 de %2 vers %3</translation>
    </message>
    <message>
        <source>%1 sent, %2 of %3 left</source>
        <translation>%1 envoyés, %2 sur %3 restants</translation>
    </message>
    <message>
        <source>Does not converge: the guest writes %1, the line carries %2, %3 is left</source>
        <translation>Ne converge pas&#xa0;: la VM écrit %1, la ligne transporte %2, il reste %3</translation>
    </message>
    <message>
        <source>%1 sent, %2 of %3 left, %4, about %5</source>
        <translation>%1 envoyés, %2 sur %3 restants, %4, encore %5 environ</translation>
    </message>
    <message>
        <source>Switch %1 off and on</source>
        <translation>Éteindre %1 puis le rallumer</translation>
    </message>
    <message>
        <source>Switch %1 off and on by its BMC</source>
        <translation>Éteindre %1 puis le rallumer par sa carte IPMI</translation>
    </message>
    <message>
        <source>%1 is not connected again: %2</source>
        <translation>%1 n’est pas reconnectée&#xa0;: %2</translation>
    </message>
    <message>
        <source>not known: DRBD&apos;s state on %1</source>
        <translation>inconnu&#xa0;: l’état de DRBD sur %1</translation>
    </message>
    <message>
        <source>The copies are not the same yet</source>
        <translation>Les copies ne sont pas encore identiques</translation>
    </message>
    <message>
        <source>See the copies of %1 connect and catch up</source>
        <translation>Voir les copies de %1 se reconnecter et rattraper leur retard</translation>
    </message>
    <message>
        <source>move running guests to the other node</source>
        <translation>migrer à chaud des VM vers l’autre nœud</translation>
    </message>
    <message>
        <source>start and stop guests and their HA services</source>
        <translation>démarrer et arrêter des VM et leurs services HA</translation>
    </message>
    <message>
        <source>one CLUSTER and a guest&apos;s number are needed, or --empty and a NODE</source>
        <translation>il faut un CLUSTER et le numéro d’une VM, ou --empty et un NODE</translation>
    </message>
    <message>
        <source>one CLUSTER, an ACTION and a guest&apos;s number are needed</source>
        <translation>il faut un CLUSTER, une ACTION et le numéro d’une VM</translation>
    </message>
    <message>
        <source>the settings of a guest</source>
        <translation>les réglages d’une VM</translation>
    </message>
    <message>
        <source>the lines of /proc/meminfo</source>
        <translation>les lignes de /proc/meminfo</translation>
    </message>
    <message>
        <source>“%1” comes with no package</source>
        <translation>«&#xa0;%1&#xa0;» ne vient d’aucun paquet</translation>
    </message>
    <message>
        <source>each node must have it in /usr/sbin, else it cannot fence</source>
        <translation>chaque nœud doit l’avoir dans /usr/sbin, sinon il ne peut pas faire de fencing</translation>
    </message>
    <message>
        <source>Take guest %1 out of HA</source>
        <translation>Retirer la VM&#xa0;%1 de la HA</translation>
    </message>
    <message>
        <source>Put guest %1 under HA</source>
        <translation>Mettre la VM&#xa0;%1 en HA</translation>
    </message>
    <message>
        <source>see qdiskd run on both nodes, and “Quorum device votes: 1” in cman_tool status of its master (with master_wins the other node does not have it)</source>
        <translation>voir qdiskd tourner sur les deux nœuds et, dans cman_tool status de son maître, «&#xa0;Quorum device votes&#xa0;» à 1 (avec master_wins l’autre nœud ne l’a pas)</translation>
    </message>
    <message>
        <source>on the node that is not the master stop rgmanager and cman, start both again (never cman reload), and see both nodes quorate</source>
        <translation>sur le nœud qui n’est pas le maître, arrêter rgmanager et cman, les relancer (jamais cman reload), et voir le quorum sur les deux nœuds</translation>
    </message>
    <message>
        <source>on the master stop qdiskd and see “Quorum device votes: 1” on the other node; then stop its rgmanager and cman, start both again, and see both quorate</source>
        <translation>sur le maître, arrêter qdiskd et voir «&#xa0;Quorum device votes&#xa0;» à 1 sur l’autre nœud&#xa0;; puis arrêter ses rgmanager et cman, les relancer, et voir le quorum sur les deux</translation>
    </message>
    <message>
        <source>Cluster log of %1</source>
        <translation>Journal du cluster de&#xa0;%1</translation>
    </message>
    <message>
        <source>System log of %1</source>
        <translation>Journal système de&#xa0;%1</translation>
    </message>
    <message>
        <source>Kernel log of %1</source>
        <translation>Journal du noyau de&#xa0;%1</translation>
    </message>
    <message>
        <source>The address, the user or a file of %1 in the profile cannot be handed to ssh as one word</source>
        <translation>L’adresse, l’utilisateur ou un fichier de&#xa0;%1 dans le profil ne peut pas être transmis à ssh comme un seul mot</translation>
    </message>
    <message>
        <source>The archive would be too large</source>
        <translation>L’archive serait trop grande</translation>
    </message>
    <message>
        <source>Saved in %1; passwords were taken out.</source>
        <translation>Enregistré dans&#xa0;%1&#xa0;; les mots de passe ont été retirés.</translation>
    </message>
    <message>
        <source>save a diagnostic bundle for somebody who helps</source>
        <translation>enregistrer un dossier de diagnostic pour qui aide</translation>
    </message>
    <message>
        <source>Observes the cluster once and writes FILE, a ZIP archive: the snapshot, the last output of every question, cluster.conf, the timeline, the journal, versions. Passwords are taken out; names and addresses are in it.</source>
        <translation>Observe le cluster une fois et écrit FILE, une archive ZIP&#xa0;: l’instantané, la dernière sortie de chaque question, cluster.conf, la chronologie, le journal, les versions. Les mots de passe sont retirés&#xa0;; noms et adresses y sont.</translation>
    </message>
    <message>
        <source>There is no ssh on this computer: install OpenSSH&apos;s client</source>
        <translation>Il n’y a pas de ssh sur cet ordinateur&#xa0;: installer le client OpenSSH</translation>
    </message>
    <message>
        <source>No terminal program was found on this computer: the command line can be copied and run in another way</source>
        <translation>Aucun programme de terminal n’a été trouvé sur cet ordinateur&#xa0;: la ligne de commande peut être copiée et lancée autrement</translation>
    </message>
    <message>
        <source>The terminal %1 did not start</source>
        <translation>Le terminal&#xa0;%1 n’a pas démarré</translation>
    </message>
    <message>
        <source>Terminal on %1</source>
        <translation>Terminal sur&#xa0;%1</translation>
    </message>
    <message>
        <source>Copy the ssh command line of %1</source>
        <translation>Copier la ligne de commande ssh de&#xa0;%1</translation>
    </message>
    <message>
        <source>Web page of Proxmox VE on %1</source>
        <translation>Page web de Proxmox VE sur&#xa0;%1</translation>
    </message>
    <message>
        <source>Web page of the BMC of %1 (%2)</source>
        <translation>Page web de la carte IPMI de&#xa0;%1 (%2)</translation>
    </message>
    <message>
        <source>The BMC answered something that is no %1</source>
        <translation>La carte IPMI a répondu quelque chose qui n’est pas&#xa0;:&#xa0;%1</translation>
    </message>
    <message>
        <source>temperature</source>
        <translation>température</translation>
    </message>
    <message>
        <source>voltage</source>
        <translation>tension</translation>
    </message>
    <message>
        <source>electric current</source>
        <translation>courant</translation>
    </message>
    <message>
        <source>fan</source>
        <translation>ventilateur</translation>
    </message>
    <message>
        <source>chassis intrusion</source>
        <translation>ouverture du châssis</translation>
    </message>
    <message>
        <source>processor</source>
        <translation>processeur</translation>
    </message>
    <message>
        <source>power supply</source>
        <translation>alimentation</translation>
    </message>
    <message>
        <source>power unit</source>
        <translation>unité d’alimentation</translation>
    </message>
    <message>
        <source>memory</source>
        <translation>mémoire</translation>
    </message>
    <message>
        <source>drive bay</source>
        <translation>baie de disque</translation>
    </message>
    <message>
        <source>firmware start</source>
        <translation>démarrage du micrologiciel</translation>
    </message>
    <message>
        <source>event log</source>
        <translation>journal d’événements</translation>
    </message>
    <message>
        <source>system event</source>
        <translation>événement système</translation>
    </message>
    <message>
        <source>critical interrupt</source>
        <translation>interruption critique</translation>
    </message>
    <message>
        <source>button</source>
        <translation>bouton</translation>
    </message>
    <message>
        <source>start of the machine</source>
        <translation>démarrage de la machine</translation>
    </message>
    <message>
        <source>operating system</source>
        <translation>système d’exploitation</translation>
    </message>
    <message>
        <source>ACPI power state</source>
        <translation>état d’énergie ACPI</translation>
    </message>
    <message>
        <source>watchdog</source>
        <translation>chien de garde</translation>
    </message>
    <message>
        <source>management controller</source>
        <translation>contrôleur de gestion</translation>
    </message>
    <message>
        <source>present</source>
        <translation>présente</translation>
    </message>
    <message>
        <source>has failed</source>
        <translation>en panne</translation>
    </message>
    <message>
        <source>about to fail</source>
        <translation>panne annoncée</translation>
    </message>
    <message>
        <source>input lost</source>
        <translation>entrée perdue</translation>
    </message>
    <message>
        <source>input lost or out of range</source>
        <translation>entrée perdue ou hors limites</translation>
    </message>
    <message>
        <source>input out of range</source>
        <translation>entrée hors limites</translation>
    </message>
    <message>
        <source>wrongly configured</source>
        <translation>mal configurée</translation>
    </message>
    <message>
        <source>below the lower warning threshold</source>
        <translation>sous le seuil bas d’avertissement</translation>
    </message>
    <message>
        <source>above the lower warning threshold again</source>
        <translation>de nouveau au-dessus du seuil bas d’avertissement</translation>
    </message>
    <message>
        <source>below the lower critical threshold</source>
        <translation>sous le seuil bas critique</translation>
    </message>
    <message>
        <source>above the lower critical threshold again</source>
        <translation>de nouveau au-dessus du seuil bas critique</translation>
    </message>
    <message>
        <source>below the lower unrecoverable threshold</source>
        <translation>sous le seuil bas irrécupérable</translation>
    </message>
    <message>
        <source>above the lower unrecoverable threshold again</source>
        <translation>de nouveau au-dessus du seuil bas irrécupérable</translation>
    </message>
    <message>
        <source>below the upper warning threshold again</source>
        <translation>de nouveau sous le seuil haut d’avertissement</translation>
    </message>
    <message>
        <source>above the upper warning threshold</source>
        <translation>au-dessus du seuil haut d’avertissement</translation>
    </message>
    <message>
        <source>below the upper critical threshold again</source>
        <translation>de nouveau sous le seuil haut critique</translation>
    </message>
    <message>
        <source>above the upper critical threshold</source>
        <translation>au-dessus du seuil haut critique</translation>
    </message>
    <message>
        <source>below the upper unrecoverable threshold again</source>
        <translation>de nouveau sous le seuil haut irrécupérable</translation>
    </message>
    <message>
        <source>above the upper unrecoverable threshold</source>
        <translation>au-dessus du seuil haut irrécupérable</translation>
    </message>
    <message>
        <source>type %1</source>
        <translation>type&#xa0;%1</translation>
    </message>
    <message>
        <source>the maker&apos;s own: %1</source>
        <translation>propre au constructeur&#xa0;:&#xa0;%1</translation>
    </message>
    <message>
        <source>no longer: %1</source>
        <translation>terminé&#xa0;:&#xa0;%1</translation>
    </message>
    <message>
        <source>state %1 ended (%2)</source>
        <translation>état&#xa0;%1 terminé (%2)</translation>
    </message>
    <message>
        <source>state %1 (%2)</source>
        <translation>état&#xa0;%1 (%2)</translation>
    </message>
    <message>
        <source>state %1</source>
        <translation>état&#xa0;%1</translation>
    </message>
    <message>
        <source>This way to the BMC can only tell the power state</source>
        <translation>Ce chemin vers la carte IPMI ne donne que l’état de l’alimentation</translation>
    </message>
    <message>
        <source>This computer knows no way of its own to a BMC of %1</source>
        <translation>Cet ordinateur ne connaît pas de chemin à lui vers une carte IPMI de&#xa0;%1</translation>
    </message>
    <message>
        <source>Sensors and event log of the BMC of %1</source>
        <translation>Capteurs et journal d’événements de la carte IPMI de&#xa0;%1</translation>
    </message>
    <message>
        <source>This computer has no way to the BMC of %1: nothing was sent to it</source>
        <translation>Ce poste n’a pas de chemin vers la carte IPMI de %1&#xa0;: rien ne lui a été envoyé</translation>
    </message>
    <message>
        <source>%1 cannot be asked for the BMC of %2: nothing was sent to it</source>
        <translation>%1 ne peut pas interroger la carte IPMI de %2&#xa0;: rien ne lui a été envoyé</translation>
    </message>
    <message>
        <source>rgmanager does not run on %1</source>
        <translation>rgmanager ne tourne pas sur %1</translation>
    </message>
    <message>
        <source>Guest %1 still runs on %2</source>
        <translation>La VM %1 tourne encore sur %2</translation>
    </message>
    <message>
        <source>This computer does not get through to the BMC of %1: that it went off will not be confirmed</source>
        <translation>Ce poste n’atteint pas la carte IPMI de %1&#xa0;: son extinction ne sera pas confirmée</translation>
    </message>
    <message>
        <source>Stop the whole cluster, %1 first</source>
        <translation>Arrêter tout le cluster, %1 d’abord</translation>
    </message>
    <message numerus="yes">
        <source>%n guest(s) are shut down and nobody goes on: %1. For the start, remember that %2 stops last</source>
        <translation>
            <numerusform>%n VM est arrêtée et personne ne continue&#xa0;: %1. Pour le démarrage, retenez que %2 s’arrête en dernier</numerusform>
            <numerusform>%n VM sont arrêtées et personne ne continue&#xa0;: %1. Pour le démarrage, retenez que %2 s’arrête en dernier</numerusform>
        </translation>
    </message>
    <message>
        <source>See that no guest runs on either node</source>
        <translation>Voir qu’aucune VM ne tourne sur aucun des deux nœuds</translation>
    </message>
    <message>
        <source>Not known: whether %1 is off. Only this computer can ask its BMC while both nodes are down</source>
        <translation>Inconnu&#xa0;: si %1 est éteint. Seul ce poste peut interroger sa carte IPMI quand les deux nœuds sont arrêtés</translation>
    </message>
    <message>
        <source>The BMC of %1 says that it is on, and it does not answer: it boots, or it hangs</source>
        <translation>La carte IPMI de %1 le dit allumé, et il ne répond pas&#xa0;: il démarre, ou il est figé</translation>
    </message>
    <message>
        <source>Start the whole cluster, %1 first</source>
        <translation>Démarrer tout le cluster, %1 d’abord</translation>
    </message>
    <message>
        <source>The node that stopped last has the newest data and is switched on first; the other follows at once, or it would be fenced while it boots</source>
        <translation>Le nœud arrêté en dernier a les données les plus récentes et s’allume le premier&#xa0;; l’autre suit aussitôt, sinon il serait fencé pendant son démarrage</translation>
    </message>
    <message>
        <source>See %1 and %2 in a cluster with quorum</source>
        <translation>Voir %1 et %2 dans un cluster ayant le quorum</translation>
    </message>
    <message>
        <source>This cluster has no second node</source>
        <translation>Ce cluster n’a pas de second nœud</translation>
    </message>
    <message>
        <source>not known: %1 does not tell its fence domain</source>
        <translation>inconnu&#xa0;: %1 ne dit pas son domaine de fencing</translation>
    </message>
    <message>
        <source>%1 is not in the fence domain of %2 yet</source>
        <translation>%1 n’est pas encore dans le domaine de fencing de %2</translation>
    </message>
    <message>
        <source>%1 is still in the fence domain of %2</source>
        <translation>%1 est encore dans le domaine de fencing de %2</translation>
    </message>
    <message>
        <source>End the maintenance of %1</source>
        <translation>Terminer la maintenance de %1</translation>
    </message>
    <message>
        <source>Stop rgmanager on %1</source>
        <translation>Arrêter rgmanager sur %1</translation>
    </message>
    <message>
        <source>Start rgmanager on %1</source>
        <translation>Démarrer rgmanager sur %1</translation>
    </message>
    <message>
        <source>Let %1 leave the cluster</source>
        <translation>Faire quitter le cluster à %1</translation>
    </message>
    <message>
        <source>Let %1 join the cluster</source>
        <translation>Faire rejoindre le cluster à %1</translation>
    </message>
    <message>
        <source>%1 does not answer. When it boots it joins by itself</source>
        <translation>%1 ne répond pas. À son démarrage, il rejoint de lui-même</translation>
    </message>
    <message>
        <source>No other node that has quorum tells of %1. Both at once have plans of their own</source>
        <translation>Aucun autre nœud ayant le quorum ne parle de %1. Les deux à la fois ont leurs propres plans</translation>
    </message>
    <message>
        <source>%1 is no member of the cluster; it has left it</source>
        <translation>%1 n’est pas membre du cluster&#xa0;; il l’a quitté</translation>
    </message>
    <message>
        <source>rgmanager has on %1 what cannot be moved while it runs: %2</source>
        <translation>rgmanager a sur %1 ce qui ne peut pas être déplacé en marche&#xa0;: %2</translation>
    </message>
    <message>
        <source>Until its maintenance ends %1 protects no guest, and those of %2 have nowhere to go</source>
        <translation>Tant que dure sa maintenance, %1 ne protège aucune VM, et celles de %2 n’ont nulle part où aller</translation>
    </message>
    <message>
        <source>%1 is in the cluster and its fence domain, and rgmanager runs: there is nothing to bring back</source>
        <translation>%1 est dans le cluster et son domaine de fencing, et rgmanager tourne&#xa0;: il n’y a rien à ramener</translation>
    </message>
    <message>
        <source>rgmanager runs on %1 already</source>
        <translation>rgmanager tourne déjà sur %1</translation>
    </message>
    <message>
        <source>%1 is a member of the cluster and its fence domain already</source>
        <translation>%1 est déjà membre du cluster et de son domaine de fencing</translation>
    </message>
    <message numerus="yes">
        <source>%n HA guest(s) stop and start again on %1, an outage: %2. Emptying the node first has none</source>
        <translation>
            <numerusform>%n VM en HA s’arrête et redémarre sur %1, une coupure&#xa0;: %2. Évacuer le nœud d’abord l’évite</numerusform>
            <numerusform>%n VM en HA s’arrêtent et redémarrent sur %1, une coupure&#xa0;: %2. Évacuer le nœud d’abord l’évite</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n HA guest(s) of %1 stop and start nowhere, as rgmanager is not seen running on another node: %2</source>
        <translation>
            <numerusform>%n VM en HA de %1 s’arrête et ne démarre nulle part, rgmanager n’étant vu en marche sur aucun autre nœud&#xa0;: %2</numerusform>
            <numerusform>%n VM en HA de %1 s’arrêtent et ne démarrent nulle part, rgmanager n’étant vu en marche sur aucun autre nœud&#xa0;: %2</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n guest(s) of %1 stop with it and start nowhere else: %2</source>
        <translation>
            <numerusform>%n VM de %1 s’arrête avec lui et ne démarre nulle part ailleurs&#xa0;: %2</numerusform>
            <numerusform>%n VM de %1 s’arrêtent avec lui et ne démarrent nulle part ailleurs&#xa0;: %2</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n HA guest(s) may start on %1 then: %2</source>
        <translation>
            <numerusform>%n VM en HA peut alors démarrer sur %1&#xa0;: %2</numerusform>
            <numerusform>%n VM en HA peuvent alors démarrer sur %1&#xa0;: %2</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>rgmanager stops what it does not own as it starts: %n guest(s) that run on %1, %2</source>
        <translation>
            <numerusform>rgmanager arrête en démarrant ce qu’il n’a pas en charge&#xa0;: %n VM qui tourne sur %1, %2</numerusform>
            <numerusform>rgmanager arrête en démarrant ce qu’il n’a pas en charge&#xa0;: %n VM qui tournent sur %1, %2</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 does not run on %2</source>
        <translation>%1 ne tourne pas sur %2</translation>
    </message>
    <message>
        <source>%1 still runs on %2</source>
        <translation>%1 tourne encore sur %2</translation>
    </message>
    <message>
        <source>rgmanager still has on %1: %2</source>
        <translation>rgmanager a encore sur %1&#xa0;: %2</translation>
    </message>
    <message>
        <source>rgmanager is still seen running on %1</source>
        <translation>rgmanager est encore vu en marche sur %1</translation>
    </message>
    <message>
        <source>Leave the fence domain on %1</source>
        <translation>Quitter le domaine de fencing sur %1</translation>
    </message>
    <message>
        <source>Stop cman on %1</source>
        <translation>Arrêter cman sur %1</translation>
    </message>
    <message>
        <source>Leave the fence domain and stop cman on %1</source>
        <translation>Quitter le domaine de fencing et arrêter cman sur %1</translation>
    </message>
    <message>
        <source>Start cman on %1</source>
        <translation>Démarrer cman sur %1</translation>
    </message>
    <message>
        <source>Join the fence domain on %1</source>
        <translation>Rejoindre le domaine de fencing sur %1</translation>
    </message>
    <message>
        <source>Shut %1 down and see its power go off</source>
        <translation>Arrêter %1 et voir son alimentation se couper</translation>
    </message>
    <message>
        <source>%1 has not gone down yet</source>
        <translation>%1 ne s’est pas encore arrêté</translation>
    </message>
    <message>
        <source>Reboot %1 from within</source>
        <translation>Redémarrer %1 de l’intérieur</translation>
    </message>
    <message>
        <source>%1 answers and is a member of the cluster: reboot it from within</source>
        <translation>%1 répond et est membre du cluster&#xa0;: le redémarrer de l’intérieur</translation>
    </message>
    <message>
        <source>%1 is still a member: %2 will take it for dead and may fence it while it boots</source>
        <translation>%1 est encore membre&#xa0;: %2 le croira mort et peut le fencer pendant son démarrage</translation>
    </message>
    <message>
        <source>Only a system that listens to its power button shuts down by it; on a node that the cluster can fence, acpid should be off, and then nothing happens</source>
        <translation>Seul un système qui écoute son bouton s’arrête ainsi&#xa0;; sur un nœud que le cluster peut fencer, acpid devrait être arrêté, et rien ne se passe alors</translation>
    </message>
    <message>
        <source>The BMC accepted it; the lamp itself is seen at the machine only</source>
        <translation>La carte IPMI l’a accepté&#xa0;; le voyant lui-même ne se voit que devant la machine</translation>
    </message>
    <message>
        <source>By ipmitool on %1, as this computer does not get through to the BMC: %2</source>
        <translation>Par ipmitool sur %1, car ce poste n’atteint pas la carte IPMI&#xa0;: %2</translation>
    </message>
    <message>
        <source>By ipmitool on %1, as this computer is not used to talk to BMCs</source>
        <translation>Par ipmitool sur %1, car ce poste ne sert pas à parler aux cartes IPMI</translation>
    </message>
    <message>
        <source>Reset %1 hard</source>
        <translation>Réinitialiser %1 de force</translation>
    </message>
    <message>
        <source>Press the power button of %1</source>
        <translation>Appuyer sur le bouton de %1</translation>
    </message>
    <message>
        <source>Reset %1 by its BMC</source>
        <translation>Réinitialiser %1 par sa carte IPMI</translation>
    </message>
    <message>
        <source>Ask the system of %1 by its BMC to shut itself down</source>
        <translation>Demander au système de %1, par sa carte IPMI, de s’arrêter</translation>
    </message>
    <message>
        <source>The BMC at %1 declined the order</source>
        <translation>La carte IPMI à %1 a refusé l’ordre</translation>
    </message>
    <message>
        <source>The node that would ask the BMC is not connected</source>
        <translation>Le nœud qui interrogerait la carte IPMI n’est pas connecté</translation>
    </message>
    <message>
        <source>take a node out of the cluster and back, or down</source>
        <translation>sortir un nœud du cluster et l’y ramener, ou l’arrêter</translation>
    </message>
    <message>
        <source>one CLUSTER, an ACTION and one NODE are needed</source>
        <translation>il faut un CLUSTER, une ACTION et un NODE</translation>
    </message>
    <message>
        <source>Stopped between two steps, as it was asked: what was done before stays, this one was not sent</source>
        <translation>Arrêtée entre deux étapes, comme demandé&#xa0;: ce qui était fait le reste, celle-ci n’a pas été envoyée</translation>
    </message>
    <message>
        <source>Not known before the first step asks: locks, devices and processors, and whether %1 has enough memory free. Nothing moves if one of them speaks against it</source>
        <translation>Inconnu avant que la première étape ne le demande&#xa0;: verrous, périphériques et processeurs, et si %1 a assez de mémoire libre&#xa0;; au moindre obstacle, rien n’est migré</translation>
    </message>
    <message>
        <source>A cancel between two guests keeps the next one where it is; those that moved stay there</source>
        <translation>Annuler entre deux VM laisse la suivante où elle est&#xa0;; celles qui ont migré restent là-bas</translation>
    </message>
    <message>
        <source>%1 answers: it is alive</source>
        <translation>%1 répond&#xa0;: il est vivant</translation>
    </message>
    <message>
        <source>The BMC of %1 says that it is on: two nodes that write to the same disks destroy them</source>
        <translation>La carte IPMI de %1 le dit allumé&#xa0;: deux nœuds qui écrivent sur les mêmes disques les détruisent</translation>
    </message>
    <message>
        <source>The BMC of %1 says that it is off</source>
        <translation>La carte IPMI de %1 le dit éteint</translation>
    </message>
    <message>
        <source>No BMC tells whether %1 is off: you vouch for having seen it off, or without power. Should it run, two nodes write to the same disks</source>
        <translation>Aucune carte IPMI ne dit si %1 est éteint&#xa0;: vous attestez l’avoir vu éteint ou sans alimentation. S’il tourne, deux nœuds écrivent sur les mêmes disques</translation>
    </message>
    <message>
        <source>No node is known to try to fence %1 now: there is nothing to acknowledge</source>
        <translation>Aucun nœud connu n’essaie de fencer %1 maintenant&#xa0;: il n’y a rien à acquitter</translation>
    </message>
    <message>
        <source>%1 waits for quorum before it fences: it does not listen to an acknowledgement yet</source>
        <translation>%1 attend le quorum avant de fencer&#xa0;: il n’écoute pas encore d’acquittement</translation>
    </message>
    <message>
        <source>%1 then takes %2 for fenced and starts its guests under HA. Should the fencing succeed before, nothing is acknowledged</source>
        <translation>%1 tient alors %2 pour fencé et démarre ses VM sous HA. Si le fencing réussit avant, rien n’est acquitté</translation>
    </message>
    <message>
        <source>fenced on %1 did not listen within %2: either it has fenced %3 meanwhile, or its agent hangs</source>
        <translation>fenced sur %1 n’a pas écouté en %2&#xa0;: soit il a fencé %3 entre-temps, soit son agent est bloqué</translation>
    </message>
    <message>
        <source>fence_ack_manual failed on %1</source>
        <translation>fence_ack_manual a échoué sur %1</translation>
    </message>
    <message>
        <source>Tell fenced on %1 that %2 is dead</source>
        <translation>Dire à fenced sur %1 que %2 est mort</translation>
    </message>
    <message>
        <source>Acknowledge the fencing of %1 by hand</source>
        <translation>Acquitter à la main le fencing de %1</translation>
    </message>
    <message>
        <source>%1 has quorum: there is nothing to lower</source>
        <translation>%1 a le quorum&#xa0;: il n’y a rien à abaisser</translation>
    </message>
    <message>
        <source>The settings in %1 are of a newer release of Binôme: they are read as far as they are understood, and left as they are. What is changed here lasts until the program ends.</source>
        <translation>Les réglages de %1 viennent d’une version plus récente de Binôme&#xa0;: ils sont lus autant qu’ils sont compris, et laissés tels quels. Ce qui est changé ici ne dure que jusqu’à la fin du programme.</translation>
    </message>
    <message>
        <source>The settings in %1 are damaged: those before the last change are used. The damaged file is kept as %2.</source>
        <translation>Les réglages de %1 sont abîmés&#xa0;: ceux d’avant le dernier changement sont repris. Le fichier abîmé est gardé sous %2.</translation>
    </message>
    <message>
        <source>The settings in %1 are damaged: the program starts without them. The damaged file is kept as %2.</source>
        <translation>Les réglages de %1 sont abîmés&#xa0;: le programme démarre sans eux. Le fichier abîmé est gardé sous %2.</translation>
    </message>
    <message>
        <source>one CLUSTER, one NODE, and status, on, off, cycle, reset, soft or identify are needed</source>
        <translation>il faut un CLUSTER, un NODE, et status, on, off, cycle, reset, soft ou identify</translation>
    </message>
    <message>
        <source>this computer</source>
        <translation>cet ordinateur</translation>
    </message>
    <message>
        <source>%1 has no BMC that can be asked</source>
        <translation>%1 n’a pas de carte IPMI que l’on puisse interroger</translation>
    </message>
    <message>
        <source>the mode of the interface before it</source>
        <translation>le mode de l’interface qui précède</translation>
    </message>
    <message>
        <source>A node does not reach its own BMC, and there is no other node to reach it from</source>
        <translation>Un nœud ne joint pas son propre BMC, et aucun autre nœud ne peut le joindre</translation>
    </message>
    <message>
        <source>A node does not reach its own BMC, and %1, from where it would be reached, does not answer</source>
        <translation>Un nœud ne joint pas son propre BMC, et %1, d’où il serait joint, ne répond pas</translation>
    </message>
    <message>
        <source>The address or the user of the BMC %1 in cluster.conf cannot be handed to ipmitool as one word</source>
        <translation>L’adresse ou l’utilisateur du BMC %1 dans cluster.conf ne peut pas être passé à ipmitool en un seul mot</translation>
    </message>
    <message>
        <source>Serial console of %1 (BMC %2)</source>
        <translation>Console série de %1 (BMC %2)</translation>
    </message>
    <message>
        <source>Serial console of %1 (BMC)</source>
        <translation>Console série de %1 (BMC)</translation>
    </message>
    <message>
        <source>It was asked to call this step back</source>
        <translation>L’annulation de cette étape a été demandée</translation>
    </message>
    <message>
        <source>%1 still waits for a node to be fenced: nothing was acknowledged</source>
        <translation>%1 attend toujours qu’un nœud soit fencé&#xa0;: rien n’a été acquitté</translation>
    </message>
    <message>
        <source>no node tells whether %1 is still to be fenced</source>
        <translation>aucun nœud ne dit si %1 doit encore être fencé</translation>
    </message>
    <message>
        <source>%1 waits for no node to be fenced any more</source>
        <translation>%1 n’attend plus qu’un nœud soit fencé</translation>
    </message>
    <message>
        <source>%1 does not tell whether it has quorum</source>
        <translation>%1 ne dit pas s’il a le quorum</translation>
    </message>
    <message>
        <source>%1 has quorum: it has %2 votes, and needs %3</source>
        <translation>%1 a le quorum&#xa0;: il a %2 votes, il en faut %3</translation>
    </message>
    <message>
        <source>%1 has no quorum: it has %2 votes, and needs %3</source>
        <translation>%1 n’a pas le quorum&#xa0;: il a %2 votes, il en faut %3</translation>
    </message>
    <message>
        <source>A migration by qm can be called back while it runs, until its last pass: the guest then goes on on %2; too late, it ends on %1</source>
        <translation>Une migration par qm peut être annulée tant qu’elle est en cours, jusqu’à sa dernière passe&#xa0;: la VM reste alors sur %2&#xa0;; trop tard, elle finit sur %1</translation>
    </message>
    <message>
        <source>%1 is locked: %2. The lock goes with the task that took it; only when no such task runs any more, on either node: qm unlock %3</source>
        <translation>%1 est verrouillée&#xa0;: %2. Le verrou part avec la tâche qui l’a posé&#xa0;; seulement si aucune telle tâche ne tourne plus, sur aucun des deux nœuds&#xa0;: qm unlock %3</translation>
    </message>
    <message>
        <source>%1 uses devices of %2: %3. Take them out of its hardware; what it cannot do without keeps it there</source>
        <translation>%1 utilise des périphériques de %2&#xa0;: %3. Les retirer de son matériel&#xa0;; celui dont elle ne peut se passer la retient là</translation>
    </message>
    <message>
        <source>%1 uses the processor as it is (cpu: %2), and the nodes have different ones: %3, %4. Give it the type kvm64, which counts from its next start; or shut it down and start it there</source>
        <translation>%1 utilise le processeur tel quel (cpu&#xa0;: %2), et les nœuds en ont de différents&#xa0;: %3, %4. Lui donner le type kvm64, qui compte à partir de son prochain démarrage&#xa0;; ou l’arrêter et la démarrer là-bas</translation>
    </message>
    <message>
        <source>%1 is given a processor of the type %2, and the nodes have different ones: %3, %4. It breaks if the second lacks what that type has</source>
        <translation>%1 reçoit un processeur du type %2, et les nœuds en ont de différents&#xa0;: %3, %4. Elle casse si le second n’a pas ce qu’a ce type</translation>
    </message>
    <message>
        <source>%1 has %2 of memory free, %3 are needed: move fewer guests, or stop one there</source>
        <translation>%1 a %2 de mémoire libre, il en faut %3&#xa0;: migrer moins de VM, ou en arrêter une là-bas</translation>
    </message>
    <message>
        <source>The first step asks once more for locks, devices, processors and memory. Nothing moves if one of them speaks against it by then</source>
        <translation>La première étape revérifie verrous, périphériques, processeurs et mémoire&#xa0;; au moindre obstacle, rien n’est migré</translation>
    </message>
    <message>
        <source>not known: whether %1 is locked</source>
        <translation>inconnu&#xa0;: si %1 est verrouillée</translation>
    </message>
    <message>
        <source>It was too late to call %1 back: it had gone through, and %1 runs on %2</source>
        <translation>Trop tard pour annuler&#xa0;: la migration de %1 était passée, et %1 tourne sur %2</translation>
    </message>
    <message>
        <source>%1 was called back: it runs on %2 and only there, and is not locked</source>
        <translation>Migration de %1 annulée&#xa0;: la VM tourne sur %2 et seulement là, et n’est pas verrouillée</translation>
    </message>
    <message>
        <source>%1 was called back, but is not seen whole on %2: %3</source>
        <translation>Migration de %1 annulée, mais la VM n’est pas vue entière sur %2&#xa0;: %3</translation>
    </message>
    <message>
        <source>/proc/meminfo cannot be read on %1</source>
        <translation>/proc/meminfo ne peut pas être lu sur %1</translation>
    </message>
    <message>
        <source>an amount of memory in kB</source>
        <translation>une quantité de mémoire en kB</translation>
    </message>
    <message>
        <source>%1 tries to fence %2 now: do this only when it does not get through. A fence device that reboots may switch it on again; and %1 waits for its own proof all the same: once %2 is seen off, acknowledge the fencing by hand</source>
        <translation>%1 essaie maintenant de fencer %2&#xa0;: ne le faire que s’il n’y parvient pas. Un dispositif de fencing qui redémarre peut le rallumer&#xa0;; et %1 attend tout de même sa propre preuve&#xa0;: une fois %2 vu éteint, acquitter le fencing à la main</translation>
    </message>
    <message>
        <source>No viewer connected within %1</source>
        <translation>Aucun lecteur ne s’est connecté en %1</translation>
    </message>
    <message>
        <source>Guest %1 does not run on %2: it has no console</source>
        <translation>La VM %1 ne tourne pas sur %2&#xa0;: elle n’a pas de console</translation>
    </message>
    <message>
        <source>Guest %1 is not on %2 any more</source>
        <translation>La VM %1 n’est plus sur %2</translation>
    </message>
    <message>
        <source>The login on %2 may not open the console of guest %1: qm wants root</source>
        <translation>Le compte sur %2 ne peut pas ouvrir la console de la VM %1&#xa0;: qm veut root</translation>
    </message>
    <message>
        <source>sudo on %2 does not let this login open the console of guest %1 without a password</source>
        <translation>sudo sur %2 ne laisse pas ce compte ouvrir la console de la VM %1 sans mot de passe</translation>
    </message>
    <message>
        <source>The login on %2 may not open the console of guest %1</source>
        <translation>Le compte sur %2 ne peut pas ouvrir la console de la VM %1</translation>
    </message>
    <message>
        <source>Guest %1 on %2 stopped answering</source>
        <translation>La VM %1 sur %2 ne répond plus</translation>
    </message>
    <message>
        <source>QEMU of guest %1 on %2 declined to open its console</source>
        <translation>QEMU de la VM %1 sur %2 a refusé d’ouvrir sa console</translation>
    </message>
    <message>
        <source>The console of guest %1 was closed on %2: the guest was stopped or moved, the viewer&apos;s password was wrong, or nothing happened for 15 minutes</source>
        <translation>La console de la VM %1 a été fermée sur %2&#xa0;: la VM a été arrêtée ou déplacée, le mot de passe du lecteur était faux, ou rien ne s’est passé pendant 15 minutes</translation>
    </message>
    <message>
        <source>There is no qm on %2 to open the console of guest %1</source>
        <translation>Il n’y a pas de qm sur %2 pour ouvrir la console de la VM %1</translation>
    </message>
    <message>
        <source>The console of guest %1 on %2 ended with an error</source>
        <translation>La console de la VM %1 sur %2 s’est terminée par une erreur</translation>
    </message>
    <message>
        <source>What answers as the console of guest %1 on %2 does not speak VNC</source>
        <translation>Ce qui répond comme console de la VM %1 sur %2 ne parle pas VNC</translation>
    </message>
    <message>
        <source>The console of guest %1 on %2 takes no one-time password: qm there is older than that of Proxmox VE 3.3</source>
        <translation>La console de la VM %1 sur %2 n’accepte pas de mot de passe à usage unique&#xa0;: qm y est antérieur à celui de Proxmox VE 3.3</translation>
    </message>
    <message>
        <source>The viewer&apos;s file %1 cannot be written</source>
        <translation>Le fichier %1 du lecteur ne peut pas être écrit</translation>
    </message>
    <message>
        <source>The viewer %1 did not start</source>
        <translation>Le lecteur %1 n’a pas démarré</translation>
    </message>
    <message>
        <source>Console of guest %1</source>
        <translation>Console de la VM %1</translation>
    </message>
    <message>
        <source>Console of guest %1 on %2</source>
        <translation>Console de la VM %1 sur %2</translation>
    </message>
    <message>
        <source>The answer is larger than %1.</source>
        <translation>La réponse dépasse %1.</translation>
    </message>
    <message>
        <source>The answer does not tell a version: it is not the JSON that is expected.</source>
        <translation>La réponse n’indique pas de version&#xa0;: ce n’est pas le JSON attendu.</translation>
    </message>
    <message>
        <source>“%1” is not a version that this release understands.</source>
        <translation>«&#xa0;%1&#xa0;» n’est pas une version que ce programme comprend.</translation>
    </message>
    <message>
        <source>“%1” is not an https address.</source>
        <translation>«&#xa0;%1&#xa0;» n’est pas une adresse https.</translation>
    </message>
    <message>
        <source>No address to ask is set.</source>
        <translation>Aucune adresse à interroger n’est indiquée.</translation>
    </message>
    <message>
        <source>The address may not carry a login.</source>
        <translation>L’adresse ne doit pas contenir d’identifiant.</translation>
    </message>
    <message>
        <source>Only a whole address that begins with https:// is asked.</source>
        <translation>Seule une adresse entière qui commence par https:// est interrogée.</translation>
    </message>
    <message>
        <source>The connection to %1 is not secure: TLS failed.</source>
        <translation>La connexion à %1 n’est pas sûre&#xa0;: TLS a échoué.</translation>
    </message>
    <message>
        <source>%1 leads on to an address that is not asked: only https to https is.</source>
        <translation>%1 renvoie vers une adresse qui n’est pas suivie&#xa0;: seul https vers https l’est.</translation>
    </message>
    <message>
        <source>The system&apos;s proxy does not lead to %1.</source>
        <translation>Le proxy du système ne mène pas à %1.</translation>
    </message>
    <message>
        <source>%1 does not answer. Is there a network?</source>
        <translation>%1 ne répond pas. Le réseau est-il là&#xa0;?</translation>
    </message>
    <message>
        <source>%1 took too long to answer.</source>
        <translation>%1 a mis trop de temps à répondre.</translation>
    </message>
    <message>
        <source>%1 cannot be asked: this system&apos;s Qt has no TLS.</source>
        <translation>%1 ne peut pas être interrogé&#xa0;: le Qt de ce système n’a pas TLS.</translation>
    </message>
    <message>
        <source>%1 answered with the HTTP status %2.</source>
        <translation>%1 a répondu par le statut HTTP %2.</translation>
    </message>
    <message>
        <source>No longer watched, as it was asked: what was sent before goes on by itself, and nothing more is sent</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>N’est plus suivie, comme demandé&#xa0;: ce qui a été envoyé avant se poursuit tout seul, et plus rien n’est envoyé</translation>
    </message>
    <message>
        <source>not known: whether guest %1 is frozen</source>
        <translation>non connu&#xa0;: si la VM %1 est gelée</translation>
    </message>
    <message>
        <source>guest %1 is frozen</source>
        <translation>la VM %1 est gelée</translation>
    </message>
    <message>
        <source>guest %1 is not frozen</source>
        <translation>la VM %1 n’est pas gelée</translation>
    </message>
    <message>
        <source>%1 on %2 is %3, %4, %5</source>
        <translation>%1 sur %2 est %3, %4, %5</translation>
    </message>
    <message>
        <source>%1 runs version %2 of %3</source>
        <translation>%1 utilise la version %2 de %3</translation>
    </message>
    <message>
        <source>%1 does not tell which version of %2 it runs</source>
        <translation>%1 ne dit pas quelle version de %2 il utilise</translation>
    </message>
    <message>
        <source>%1 is off already: “Shut %2 down in order” stops the rest</source>
        <translation>%1 est déjà éteint&#xa0;: «&#xa0;Arrêter %2 proprement&#xa0;» arrête le reste</translation>
    </message>
    <message>
        <source>%1 is off: its fence device reboots, which switches it on, perhaps in the middle of somebody&apos;s work</source>
        <translation>%1 est éteint&#xa0;: son équipement de fencing fait un reboot, ce qui l’allume, peut-être en pleine intervention</translation>
    </message>
    <message>
        <source>%1 is out of the cluster already, perhaps for maintenance: nobody waits for it to be fenced, and what runs there is cut off</source>
        <translation>%1 est déjà hors du cluster, peut-être en maintenance&#xa0;: personne n’attend son fencing, et ce qui y tourne est coupé</translation>
    </message>
    <message>
        <source>Without quorum the cluster fences nobody: an administrator may reset %1 by its BMC</source>
        <translation>Sans quorum, le cluster ne fence personne&#xa0;: un administrateur peut redémarrer %1 par sa carte IPMI</translation>
    </message>
    <message>
        <source>Not every node tells what runs on it: the result for %1 will not be confirmed</source>
        <translation>Tous les nœuds ne disent pas ce qui tourne chez eux&#xa0;: le résultat pour %1 ne sera pas confirmé</translation>
    </message>
    <message>
        <source>No BMC tells whether %1 is off: you vouch for having seen it off, or without power</source>
        <translation>Aucune carte IPMI ne dit si %1 est éteint&#xa0;: vous attestez l’avoir vu éteint ou sans alimentation</translation>
    </message>
    <message>
        <source>Without %1 nobody goes on. For the start, remember that it stops last: it is switched on first</source>
        <translation>Sans %1, plus rien ne tourne. Pour le démarrage, retenir qu’il s’arrête en dernier&#xa0;: il s’allume le premier</translation>
    </message>
    <message>
        <source>%1 is back already, as far as it can be alone</source>
        <translation>%1 est déjà de retour, autant qu’il peut l’être seul</translation>
    </message>
    <message>
        <source>not known: what rgmanager has on %1</source>
        <translation>inconnu&#xa0;: ce que rgmanager gère sur %1</translation>
    </message>
    <message>
        <source>%1 has not booted yet</source>
        <translation>%1 n’a pas encore démarré</translation>
    </message>
    <message>
        <source>See %1 boot and answer</source>
        <translation>Voir %1 démarrer et répondre</translation>
    </message>
    <message>
        <source>Estimated outage of each HA guest: %1 to %2</source>
        <translation>Coupure estimée de chaque VM en HA&#xa0;: %1 à %2</translation>
    </message>
    <message>
        <source>No other node has quorum: the cluster cannot fence %1, and you do it in its place. What still runs there stops. A node that gets quorum later fences %1 once more, and a reboot action switches it on</source>
        <translation>Aucun autre nœud n’a le quorum&#xa0;: le cluster ne peut pas fencer %1, vous le faites à sa place. Ce qui y tourne encore s’arrête. Un nœud qui obtient le quorum ensuite fence %1 une fois de plus, et une action reboot le rallume</translation>
    </message>
    <message>
        <source>No other node runs. With the quorum disk %1 has quorum alone: it fences the other node and starts the guests on its own copy, which may be the older one. “Start the whole cluster” switches both on, the one that stopped last first</source>
        <translation>Aucun autre nœud ne tourne. Avec le disque de quorum, %1 a le quorum à lui seul&#xa0;: il fence l’autre nœud et démarre les VM sur sa propre copie, peut-être la plus ancienne. «&#xa0;Démarrer tout le cluster&#xa0;» allume les deux, en commençant par celui arrêté en dernier</translation>
    </message>
    <message>
        <source>data of %1</source>
        <translation>les données du %1</translation>
    </message>
    <message>
        <source>the data that are there</source>
        <translation>les données présentes</translation>
    </message>
    <message>
        <source>No good copy of %1 on %2 (%3): %4 would not start there</source>
        <translation>Pas de bonne copie de %1 sur %2 (%3)&#xa0;: impossible d’y démarrer %4</translation>
    </message>
    <message>
        <source>%1 would start on %2 with %3. Not known: whether %4 wrote to %5 after that</source>
        <translation>Sur %2, %1 partirait avec %3. Inconnu&#xa0;: si %4 a encore écrit sur %5 ensuite</translation>
    </message>
    <message>
        <source>%1 would start on %2 with %3: what %4 wrote to %5 since is missing there. Connect %5 first</source>
        <translation>Sur %2, %1 partirait avec %3&#xa0;: il y manque ce que %4 a écrit depuis sur %5. Connecter d’abord %5</translation>
    </message>
    <message>
        <source>%1 would start on %2 with %3: what %4 wrote to %5 since is missing there. If %4 comes back, only one of the two copies can be kept</source>
        <translation>Sur %2, %1 partirait avec %3&#xa0;: il y manque ce que %4 a écrit depuis sur %5. Si %4 revient, une seule des deux copies pourra être conservée</translation>
    </message>
    <message>
        <source>Not known: whether %1 lies on %2, whose copies are not one</source>
        <translation>Inconnu&#xa0;: si les disques de %1 sont sur %2, dont les copies ne sont pas identiques</translation>
    </message>
    <message>
        <source>The cluster profile %1 is damaged: the one before its last change is used. The damaged file will be kept as %2.</source>
        <translation>Le profil de cluster %1 est abîmé&#xa0;: celui d’avant son dernier changement est repris. Le fichier abîmé sera gardé sous %2.</translation>
    </message>
    <message>
        <source>%1 cannot be removed.</source>
        <translation>Impossible de supprimer %1.</translation>
    </message>
    <message>
        <source>Interrupted: it ends as soon as it can, and says how. Once more ends this program at once</source>
        <translation>Interrompue&#xa0;: l’action se termine dès qu’elle le peut et dit comment. Une seconde fois termine ce programme aussitôt</translation>
    </message>
    <message>
        <source>%1 needs a text</source>
        <translation>%1 demande un texte</translation>
    </message>
    <message>
        <source>This overrides what protects the cluster, and --yes alone does not confirm that: add --confirm &quot;%1&quot;</source>
        <translation>Ceci passe outre ce qui protège le cluster, et --yes seul ne le confirme pas&#xa0;: ajouter --confirm &quot;%1&quot;</translation>
    </message>
    <message>
        <source>diff compares two files, or two versions of a cluster&apos;s, by line and by what they say; passwords are masked. FROM and TO are a version (12, or @5 by its number in the history), committed, local, pending, one of these on one node (node2:local), or a file. history lists every version that was ever seen; --offline does not ask the cluster first. activate writes FILE beside cluster.conf, lets the node validate it, activates it and looks for it on every member; rollback does so with an earlier version, under the next number and with the passwords that the nodes have now; rescue restores FILE where no node has quorum.</source>
        <translation>diff compare deux fichiers, ou deux versions de celui d’un cluster, ligne par ligne et par ce qu’ils disent&#xa0;; les mots de passe sont masqués. FROM et TO sont une version (12, ou @5 par son numéro dans l’historique), committed, local, pending, l’un d’eux sur un nœud (node2:local), ou un fichier. history liste toutes les versions jamais vues&#xa0;; --offline n’interroge pas d’abord le cluster. activate écrit FILE à côté de cluster.conf, le fait valider par le nœud, l’active et le recherche sur chaque membre&#xa0;; rollback fait de même avec une version antérieure, sous le numéro suivant et avec les mots de passe que les nœuds ont maintenant&#xa0;; rescue restaure FILE là où aucun nœud n’a le quorum.</translation>
    </message>
    <message>
        <source>The node that stays fences NODE; it is then seen to leave, and to come back or to stay off. --acknowledge tells the cluster that NODE is dead (fence_ack_manual), while fencing it fails and after its power was seen to be off.</source>
        <translation>Le nœud qui reste fence NODE, que l’on voit alors partir, puis revenir ou rester éteint. --acknowledge dit au cluster que NODE est mort (fence_ack_manual), pendant que son fencing échoue et après l’avoir vu éteint.</translation>
    </message>
    <message>
        <source>status asks the BMC by this computer&apos;s own session and by ipmitool on every other node, and says what each was told. Orders go by this computer&apos;s own session, or by ipmitool on the other node where that fails; the state is read twice. A member of the cluster is never switched off; reset is for one that hangs, soft presses the power button, identify lights the lamp.</source>
        <translation>status interroge la carte IPMI par la session de cet ordinateur et par ipmitool sur chaque autre nœud, et dit ce qu’a appris chacun. Les ordres passent par la session de cet ordinateur, ou par ipmitool sur l’autre nœud si elle échoue&#xa0;; l’état est lu deux fois. Un membre du cluster n’est jamais éteint&#xa0;; reset est pour celui qui est bloqué, soft appuie sur son bouton, identify allume le voyant.</translation>
    </message>
    <message>
        <source>Without stopping them: by rgmanager where it runs the guest, else by qm. --empty moves every guest that runs on NODE.</source>
        <translation>Sans les arrêter&#xa0;: par rgmanager s’il exécute la VM, sinon par qm. --empty migre toutes les VM qui tournent sur NODE.</translation>
    </message>
    <message>
        <source>list what was done to a cluster from this computer</source>
        <translation>lister ce qui a été fait à un cluster depuis cet ordinateur</translation>
    </message>
    <message>
        <source>The newest first, with who, why and how it ended. Every line of the journal is checked. Exit status 1: one was changed or is missing.</source>
        <translation>Le plus récent d’abord, avec qui, pourquoi et l’issue. Chaque ligne du journal est vérifiée. Code de sortie 1&#xa0;: l’une a été changée ou manque.</translation>
    </message>
    <message>
        <source>--plan prints the plan and does nothing; --yes asks nothing. --confirm gives what has to be typed: where a plan overrides what protects the cluster, --yes alone is not enough. --json prints one document.</source>
        <translation>--plan affiche le plan et ne fait rien&#xa0;; --yes ne demande rien. --confirm donne ce qui est à saisir&#xa0;: là où un plan passe outre ce qui protège le cluster, --yes seul ne suffit pas. --json affiche un document.</translation>
    </message>
    <message>
        <source>Not concluded: it runs, or the program that did it ended.</source>
        <translation>Non conclue&#xa0;: elle est en cours, ou le programme qui la menait s’est arrêté.</translation>
    </message>
    <message>
        <source>Nothing was done to this cluster from this computer.</source>
        <translation>Rien n’a été fait à ce cluster depuis cet ordinateur.</translation>
    </message>
    <message numerus="yes">
        <source>%n guest(s) are paused</source>
        <translation>
            <numerusform>%n&#xa0;VM est en pause</numerusform>
            <numerusform>%n&#xa0;VM sont en pause</numerusform>
        </translation>
    </message>
    <message>
        <source>guest %1 is paused on %2: its disk reported an error</source>
        <translation>la VM %1 est en pause sur %2&#xa0;: son disque a signalé une erreur</translation>
    </message>
    <message>
        <source>guest %1 is paused on %2</source>
        <translation>la VM %1 est en pause sur %2</translation>
    </message>
    <message>
        <source>The host key of %1 is marked as revoked in %2: %3</source>
        <translation>La clé d’hôte de %1 est marquée comme révoquée dans %2&#xa0;: %3</translation>
    </message>
    <message>
        <source>The host key of %1 is not the one on record in %2. On record: %3. Shown now: %4. Somebody may be in between, or the machine was installed anew</source>
        <translation>La clé d’hôte de %1 n’est pas celle qui est enregistrée dans %2. Enregistrée&#xa0;: %3. Présentée&#xa0;: %4. Quelqu’un est peut-être entre les deux, ou la machine a été réinstallée</translation>
    </message>
    <message>
        <source>it ran on %1, which is off</source>
        <translation>elle tournait sur %1, qui est éteint</translation>
    </message>
    <message>
        <source>It was sent, and its end was not seen (%1): what follows shows whether it was done</source>
        <translation>L’ordre est parti et sa fin n’a pas été vue (%1)&#xa0;: la suite montre s’il a été exécuté</translation>
    </message>
    <message>
        <source>%1 has %2 of %3 votes: its loss stops %4, and the loss of %4 does not stop it</source>
        <translation>%1 a %2 des %3 votes&#xa0;: sa perte arrête %4, alors que la perte de %4 ne l’arrête pas</translation>
    </message>
    <message>
        <source>a DRBD device with its number, like %1</source>
        <translation>un périphérique DRBD avec son numéro, comme %1</translation>
    </message>
    <message>
        <source>a letter, a digit or one of / . _ -, or quotes</source>
        <translation>une lettre, un chiffre ou l’un de / . _ -, ou des guillemets</translation>
    </message>
    <message>
        <source>a no-break space stands here, which only looks like a space: type a plain one</source>
        <translation>une espace insécable se trouve ici, elle ressemble seulement à une espace&#xa0;: tapez une espace ordinaire</translation>
    </message>
    <message>
        <source>a number of votes</source>
        <translation>un nombre de votes</translation>
    </message>
    <message>
        <source>a plain space: there stands a no-break space, which only looks like one</source>
        <translation>une espace ordinaire&#xa0;: il y a là une espace insécable, qui n’en a que l’apparence</translation>
    </message>
    <message>
        <source>a semicolon before “%1”</source>
        <translation>un point-virgule avant «&#xa0;%1&#xa0;»</translation>
    </message>
    <message>
        <source>a value for “%1”</source>
        <translation>une valeur pour «&#xa0;%1&#xa0;»</translation>
    </message>
    <message>
        <source>an address and its port, like %1</source>
        <translation>une adresse et son port, comme %1</translation>
    </message>
    <message>
        <source>an opening brace</source>
        <translation>une accolade ouvrante</translation>
    </message>
    <message>
        <source>an option of the section “%1”</source>
        <translation>une option de la section «&#xa0;%1&#xa0;»</translation>
    </message>
    <message>
        <source>cman reads it, but Proxmox VE does not, and would not hand it to the nodes: save it as UTF-8</source>
        <translation>cman le lit, mais pas Proxmox VE, qui ne le transmettrait pas aux nœuds&#xa0;: enregistrez-le en UTF-8</translation>
    </message>
    <message>
        <source>cman(5) asks for it; cman itself is content with one vote all the same</source>
        <translation>cman(5) le demande&#xa0;; cman lui-même se contente tout de même d’un vote</translation>
    </message>
    <message>
        <source>every reader puts a space there, which makes it another value</source>
        <translation>tout programme y lit une espace, ce qui en fait une autre valeur</translation>
    </message>
    <message>
        <source>milliseconds to agree on the members; for two nodes cman takes a fifth of the token, from 200 to 2000</source>
        <translation>millisecondes pour s’accorder sur les membres&#xa0;; pour deux nœuds, cman prend un cinquième du token, de 200 à 2000</translation>
    </message>
    <message>
        <source>no section here</source>
        <translation>aucune section ici</translation>
    </message>
    <message>
        <source>nothing may stand before “&lt;?xml”, not even an empty line</source>
        <translation>rien ne doit précéder «&#xa0;&lt;?xml&#xa0;», pas même une ligne vide</translation>
    </message>
    <message>
        <source>one answer at a time: a second one begins here</source>
        <translation>une seule réponse à la fois&#xa0;: une deuxième commence ici</translation>
    </message>
    <message>
        <source>one of these options: %1</source>
        <translation>une de ces options&#xa0;: %1</translation>
    </message>
    <message>
        <source>one of these sections: %1</source>
        <translation>une de ces sections&#xa0;: %1</translation>
    </message>
    <message>
        <source>qdiskd starts with it, and itself advises %1 ms</source>
        <translation>qdiskd démarre ainsi, mais conseille lui-même %1&#xa0;ms</translation>
    </message>
    <message>
        <source>qdiskd takes it for 0 and gives up every node at once</source>
        <translation>qdiskd le lit comme 0 et considère aussitôt chaque nœud comme perdu</translation>
    </message>
    <message>
        <source>qdiskd takes it for 0 or the least it allows</source>
        <translation>qdiskd le lit comme 0 ou comme le minimum permis</translation>
    </message>
    <message>
        <source>qdiskd turns master_wins off for it</source>
        <translation>qdiskd désactive alors master_wins</translation>
    </message>
    <message>
        <source>see both nodes online in clustat: from the activation on 2 of 3 votes are needed, and the disk has none yet</source>
        <translation>voyez les deux nœuds en ligne dans clustat&#xa0;: dès l’activation, il faut 2 votes sur 3, et le disque n’en donne pas encore</translation>
    </message>
    <message>
        <source>start the daemon of the quorum disk on each node, with qdiskd -Q</source>
        <translation>démarrez le démon du disque de quorum sur chaque nœud, avec qdiskd -Q</translation>
    </message>
    <message>
        <source>the file is written in UTF-16</source>
        <translation>le fichier est écrit en UTF-16</translation>
    </message>
    <message>
        <source>the protocol A, B or C</source>
        <translation>le protocole A, B ou C</translation>
    </message>
    <message>
        <source>the state of a service, like %1</source>
        <translation>l’état d’un service, comme %1</translation>
    </message>
    <message>
        <source>the token of %1 ms is less than one interval longer than the %2 ms that the quorum disk needs</source>
        <translation>le token de %1&#xa0;ms dépasse de moins d’un intervalle les %2&#xa0;ms nécessaires au disque de quorum</translation>
    </message>
    <message>
        <source>the token of %1 ms is not longer than the %2 ms that the quorum disk needs: interval %3 s × (tko %4 + master_wait %5 + upgrade_wait %6)</source>
        <translation>le token de %1&#xa0;ms ne dépasse pas les %2&#xa0;ms nécessaires au disque de quorum&#xa0;: intervalle %3&#xa0;s × (tko %4 + master_wait %5 + upgrade_wait %6)</translation>
    </message>
    <message>
        <source>the value of “%1” runs over two lines, as happens when text is copied from a terminal</source>
        <translation>la valeur de «&#xa0;%1&#xa0;» court sur deux lignes, comme il arrive quand on copie un texte depuis un terminal</translation>
    </message>
    <message>
        <source>this is no part of the file: it begins with “%1”</source>
        <translation>ceci ne fait pas partie du fichier, qui commence par «&#xa0;%1&#xa0;»</translation>
    </message>
    <message>
        <source>this is not UTF-8, but perhaps ISO 8859-1: save the file as UTF-8</source>
        <translation>ce n’est pas de l’UTF-8, mais peut-être de l’ISO 8859-1&#xa0;: enregistrez le fichier en UTF-8</translation>
    </message>
    <message>
        <source>this line looks cut at column %1, as happens when text is copied from a terminal</source>
        <translation>cette ligne semble coupée à la colonne %1, comme il arrive quand on copie un texte depuis un terminal</translation>
    </message>
    <message>
        <source>when it fails, no fence succeeds and the guests stay down until a person helps</source>
        <translation>s’il tombe en panne, aucun fencing ne réussit et les VM restent arrêtées jusqu’à une intervention</translation>
    </message>
    <message>
        <source>when the power strip or its network fails, no fence succeeds and the guests stay down; the BMC of the server as second method would</source>
        <translation>si le bandeau de prises ou son réseau tombe en panne, aucun fencing ne réussit et les VM restent arrêtées&#xa0;; la carte IPMI du serveur comme deuxième méthode y parviendrait</translation>
    </message>
    <message>
        <source>with two_node expected_votes should be 1</source>
        <translation>avec two_node, expected_votes devrait valoir 1</translation>
    </message>
    <message>
        <source>“%1” before the end of “%2”</source>
        <translation>«&#xa0;%1&#xa0;» avant la fin de «&#xa0;%2&#xa0;»</translation>
    </message>
    <message>
        <source>“yes”, “no” or a semicolon</source>
        <translation>«&#xa0;yes&#xa0;», «&#xa0;no&#xa0;» ou un point-virgule</translation>
    </message>
    <message>
        <source>both sides were written to. Lost with %1: %2. Lost with %3: %4</source>
        <translation>les deux côtés ont reçu des écritures. Perdu avec %1&#xa0;: %2. Perdu avec %3&#xa0;: %4</translation>
    </message>
    <message>
        <source>not known: the size of %1</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>inconnu&#xa0;: la taille de %1</translation>
    </message>
    <message>
        <source>At the end %1 is written back from %2</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>À la fin, %1 est réécrit depuis %2</translation>
    </message>
    <message>
        <source>At the end %1 is written back from %2; what it held until then is in %3</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>À la fin, %1 est réécrit depuis %2&#xa0;; ce qu’il contenait jusque-là est dans %3</translation>
    </message>
    <message>
        <source>Guest %1 was stopped for a repair that did not end: it starts again on %2</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>La VM %1 avait été arrêtée pour une réparation inachevée&#xa0;: elle redémarre sur %2</translation>
    </message>
    <message>
        <source>Finish the repair of %1</source>
        <translation>Terminer la réparation de %1</translation>
    </message>
    <message>
        <source>%1 holds no volume group, and what %2 wrote to it cannot be copied by this repair: copy /dev/%3 there yourself</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>%1 ne contient pas de groupe de volumes, et cette réparation ne peut pas copier ce que %2 y a écrit&#xa0;: copiez-y /dev/%3 vous-même</translation>
    </message>
    <message>
        <source>%1 on %2 may hold what was written there alone: choose a folder of %2, on a disk of its own with %3 free, to which it is copied before</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>%1 sur %2 peut contenir des données écrites là seulement&#xa0;: choisissez un dossier de %2, sur un autre disque avec %3 libres, où les copier d’abord</translation>
    </message>
    <message>
        <source>Lost without a copy, as you chose: what %1 wrote to %2</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>Perdu sans copie, comme vous l’avez choisi&#xa0;: ce que %1 a écrit dans %2</translation>
    </message>
    <message>
        <source>Overwritten: up to %1 that were written on %2 alone</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>Écrasés&#xa0;: jusqu’à %1 écrits sur %2 seulement</translation>
    </message>
    <message>
        <source>Overwritten: %1 that were written on %2 alone</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>Écrasés&#xa0;: %1 écrits sur %2 seulement</translation>
    </message>
    <message>
        <source>%1 on %2 lies on %3 itself, whose changes are overwritten: choose a folder on another disk</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>%1 sur %2 se trouve sur %3 même, dont les modifications sont écrasées&#xa0;: choisissez un dossier sur un autre disque</translation>
    </message>
    <message>
        <source>%1 on %2 is there already, from an earlier repair: choose another folder, or move it away</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>%1 existe déjà sur %2, d’une réparation précédente&#xa0;: choisissez un autre dossier, ou déplacez ce fichier</translation>
    </message>
    <message>
        <source>There is no folder %1 on %2 that can be written to: make it, or choose another</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>Il n’y a pas sur %2 de dossier %1 accessible en écriture&#xa0;: créez-le, ou choisissez-en un autre</translation>
    </message>
    <message>
        <source>Make %1 again, which only %2 had</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>Recréer %1, que seul %2 avait</translation>
    </message>
    <message>
        <source>Guest %1 runs on %2: its volume %3 is left as it is</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>La VM %1 tourne sur %2&#xa0;: son volume %3 est laissé tel quel</translation>
    </message>
    <message>
        <source>Write %1 back to %2</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>Réécrire %1 dans %2</translation>
    </message>
    <message>
        <source>Somebody wrote to %1 on %2 meanwhile, and no copy has it: nothing was thrown away, plan it again</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>Quelqu’un a écrit entre-temps dans %1 sur %2, et aucune copie ne le contient&#xa0;: rien n’a été écrasé, refaites le plan</translation>
    </message>
    <message>
        <source>Make it Primary on %1 to read its volumes</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>La passer Primary sur %1 pour lire ses volumes</translation>
    </message>
    <message>
        <source>%1 on %2 has another size than when this was planned: plan it again</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>%1 sur %2 n’a plus la taille prévue au plan&#xa0;: refaites le plan</translation>
    </message>
    <message>
        <source>it runs twice, and no migration is under way</source>
        <translation>elle tourne en double, et aucune migration n’est en cours</translation>
    </message>
    <message>
        <source>%1 is moving to %2</source>
        <translation>%1 migre vers %2</translation>
    </message>
    <message>
        <source>Guest %1 runs on %2 and on %3 at once: both write to its disk</source>
        <translation>La VM %1 tourne à la fois sur %2 et sur %3&#xa0;: les deux écrivent sur son disque</translation>
    </message>
    <message>
        <source>Stop it on one of them now</source>
        <translation>L’arrêter tout de suite sur l’un des deux</translation>
    </message>
    <message>
        <source>%1 is off: start it, or give %2 quorum on its own</source>
        <translation>%1 est éteint&#xa0;: l’allumer, ou donner le quorum à %2 seul</translation>
    </message>
    <message numerus="yes">
        <source>%1 cannot fence %2: %n guest(s) stay down (%3) until %2 is known to be off</source>
        <translation>
            <numerusform>%1 ne peut pas fencer %2&#xa0;: %n VM reste arrêtée (%3) tant que %2 n’est pas éteint avec certitude</numerusform>
            <numerusform>%1 ne peut pas fencer %2&#xa0;: %n VM restent arrêtées (%3) tant que %2 n’est pas éteint avec certitude</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 cannot fence %2: HA does nothing until %2 is known to be off</source>
        <translation>%1 ne peut pas fencer %2&#xa0;: la HA ne fait rien tant que %2 n’est pas éteint avec certitude</translation>
    </message>
    <message>
        <source>The BMC of %2 says that it is off: acknowledge that</source>
        <translation>La carte IPMI de %2 le dit éteint&#xa0;: acquitter le fencing</translation>
    </message>
    <message>
        <source>Make sure that %2 has no power, then acknowledge that</source>
        <translation>S’assurer que %2 n’a plus de courant, puis acquitter le fencing</translation>
    </message>
    <message numerus="yes">
        <source>%2 is lost and %1 is fencing it: %n guest(s) are down until then (%3)</source>
        <translation>
            <numerusform>%2 est perdu et %1 le fence&#xa0;: %n VM est arrêtée d’ici là (%3)</numerusform>
            <numerusform>%2 est perdu et %1 le fence&#xa0;: %n VM sont arrêtées d’ici là (%3)</numerusform>
        </translation>
    </message>
    <message>
        <source>%2 is lost and %1 is fencing it</source>
        <translation>%2 est perdu et %1 le fence</translation>
    </message>
    <message>
        <source>They start again on %1 at about %2</source>
        <translation>Elles redémarrent sur %1 vers %2</translation>
    </message>
    <message numerus="yes">
        <source>%2 was fenced: %n guest(s) start on %1 now (%3)</source>
        <translation>
            <numerusform>%2 a été fencé&#xa0;: %n VM démarre sur %1 (%3)</numerusform>
            <numerusform>%2 a été fencé&#xa0;: %n VM démarrent sur %1 (%3)</numerusform>
        </translation>
    </message>
    <message>
        <source>%2 is out of the cluster: %1 carries everything alone</source>
        <translation>%2 est hors du cluster&#xa0;: %1 porte tout, seul</translation>
    </message>
    <message>
        <source>It is off: find out why, then start it</source>
        <translation>Il est éteint&#xa0;: chercher pourquoi, puis l’allumer</translation>
    </message>
    <message>
        <source>If it is dead, %1 notices at about %2 and tries to fence it</source>
        <translation>S’il est mort, %1 le constate vers %2 et tente de le fencer</translation>
    </message>
    <message>
        <source>%1 was switched off from here at %2: %3 carries everything alone</source>
        <translation>%1 a été éteint d’ici à %2&#xa0;: %3 porte tout, seul</translation>
    </message>
    <message>
        <source>%1 is not replicated while both nodes write to it: the copies drift apart</source>
        <translation>%1 n’est plus répliquée alors que les deux nœuds y écrivent&#xa0;: les copies s’écartent</translation>
    </message>
    <message>
        <source>Stop its guests on one node: what is written there now is lost in the repair</source>
        <translation>Arrêter ses VM sur un nœud&#xa0;: ce qui s’y écrit maintenant sera perdu à la réparation</translation>
    </message>
    <message>
        <source>Choose whose copy is kept</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>Choisir la copie à conserver</translation>
    </message>
    <message>
        <source>%1 for %2</source>
        <translation>%1 pendant %2</translation>
    </message>
    <message>
        <source>Over, from %1 to %2: %3. No guest was down</source>
        <translation>Terminé, de %1 à %2&#xa0;: %3. Aucune VM n’a été arrêtée</translation>
    </message>
    <message>
        <source>Over, from %1 to %2: %3. Guests down: %4</source>
        <translation>Terminé, de %1 à %2&#xa0;: %3. VM arrêtées&#xa0;: %4</translation>
    </message>
    <message>
        <source>%1 is not in the cluster</source>
        <translation>%1 n’est pas dans le cluster</translation>
    </message>
    <message>
        <source>if %2 fails, nothing starts on %1</source>
        <translation>si %2 tombe, rien ne démarre sur %1</translation>
    </message>
    <message>
        <source>%1 is not in the fence domain</source>
        <translation>%1 n’est pas dans le domaine de fencing</translation>
    </message>
    <message>
        <source>if %2 fails, %1 does not fence it and starts nothing</source>
        <translation>si %2 tombe, %1 ne le fence pas et ne démarre rien</translation>
    </message>
    <message>
        <source>if %2 fails, its HA guests do not start on %1</source>
        <translation>si %2 tombe, ses VM en HA ne démarrent pas sur %1</translation>
    </message>
    <message>
        <source>%1 is lost, %2 is alone</source>
        <translation>%1 est perdu, %2 est seul</translation>
    </message>
    <message>
        <source>if %2 fails, too, everything stands still</source>
        <translation>si %2 tombe aussi, tout est à l’arrêt</translation>
    </message>
    <message>
        <source>%1 is about to be up to date</source>
        <translation>%1 est presque à jour</translation>
    </message>
    <message>
        <source>link down while both sides were Primary: they will not reconnect by themselves</source>
        <translation>lien coupé alors que les deux côtés étaient Primary&#xa0;: ils ne se reconnecteront pas seuls</translation>
    </message>
    <message>
        <source>%1 is Primary on an incomplete copy: %2 missing, not replicating</source>
        <translation>%1 est Primary sur une copie incomplète&#xa0;: il manque %2, réplication arrêtée</translation>
    </message>
    <message>
        <source>%1 differ between the copies, not replicating</source>
        <translation>%1 diffèrent entre les copies, réplication arrêtée</translation>
    </message>
    <message>
        <source>%1 differ so far, still verifying</source>
        <translation>%1 diffèrent jusqu’ici, vérification en cours</translation>
    </message>
    <message>
        <source>%1 is fencing %2</source>
        <translation>%1 fence %2</translation>
    </message>
    <message>
        <source>%1 is done with fencing %2</source>
        <translation>%1 en a fini avec le fencing de %2</translation>
    </message>
    <message>
        <source>guest %1 is moving to %2</source>
        <translation>la VM %1 migre vers %2</translation>
    </message>
    <message>
        <source>%1 as well</source>
        <translation>%1 aussi</translation>
    </message>
    <message>
        <source>pmxcfs does not tell the state of the guests of %1</source>
        <translation>pmxcfs ne donne pas l’état des VM de %1</translation>
    </message>
    <message>
        <source>%1 cannot leave its fence domain: something there still uses the cluster&apos;s locks</source>
        <translation>%1 ne peut pas quitter son domaine de fencing&#xa0;: quelque chose y utilise encore les verrous du cluster</translation>
    </message>
    <message>
        <source>%1 is shut down and stays off until its service is enabled again, or the cluster has lost its quorum and got it back</source>
        <translation>%1 est arrêtée et le reste jusqu’à ce que son service soit réactivé, ou que le cluster ait perdu puis retrouvé son quorum</translation>
    </message>
    <message>
        <source>%1 keeps %2 on its node alone, for a snapshot or unused: qm does not migrate it live before that is deleted</source>
        <translation>%1 garde %2 sur son seul nœud, pour un snapshot ou sans usage&#xa0;: qm ne la migre pas à chaud avant que ce soit supprimé</translation>
    </message>
    <message numerus="yes">
        <source>%n HA guest(s) of %1 are down at once and start again elsewhere: %2</source>
        <translation>
            <numerusform>%n VM en HA de %1 devient aussitôt indisponible et redémarre ailleurs&#xa0;: %2</numerusform>
            <numerusform>%n VM en HA de %1 deviennent aussitôt indisponibles et redémarrent ailleurs&#xa0;: %2</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n guest(s) of %1 are down at once and start nowhere else: %2</source>
        <translation>
            <numerusform>%n VM de %1 devient aussitôt indisponible et ne redémarre nulle part ailleurs&#xa0;: %2</numerusform>
            <numerusform>%n VM de %1 deviennent aussitôt indisponibles et ne redémarrent nulle part ailleurs&#xa0;: %2</numerusform>
        </translation>
    </message>
    <message>
        <source>Down until somebody starts it again: %1</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>Arrêt jusqu’à ce que quelqu’un redémarre&#xa0;: %1</translation>
    </message>
    <message>
        <source>HA guests are down for about %1 to %2</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>VM en HA interrompues pendant %1 à %2 environ</translation>
    </message>
    <message>
        <source>HA guests are down until they have started elsewhere</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>VM en HA interrompues jusqu’à leur démarrage ailleurs</translation>
    </message>
    <message>
        <source>No guest that runs is touched</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>Aucune VM en marche n’est touchée</translation>
    </message>
    <message>
        <source>No interruption: a guest goes on while it moves, and stands still for less than a second</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>Pas d’interruption&#xa0;: une VM continue pendant qu’elle migre, et se fige moins d’une seconde</translation>
    </message>
    <message>
        <source>The disk %1 of %2 is given by its path, %3: qm migrates only disks of a storage</source>
        <translation>Le disque %1 de %2 est donné par son chemin, %3&#xa0;: qm ne migre que les disques d’un stockage</translation>
    </message>
    <message>
        <source>The guest is down until it has booted</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>La VM est interrompue jusqu’à ce qu’elle ait redémarré</translation>
    </message>
    <message>
        <source>The storage %1 of %2 is not marked as shared, so qm takes its disks for local ones: pvesm set %1 --shared 1</source>
        <translation>Le stockage %1 de %2 n’est pas marqué comme partagé, qm prend donc ses disques pour des disques locaux&#xa0;: pvesm set %1 --shared 1</translation>
    </message>
    <message>
        <source>This file needs %1 votes as soon as it is active, and %2 counts %3: the quorum would be lost and every HA guest stopped. Bring the missing node or the quorum disk back first</source>
        <translation>Ce fichier exige %1 votes dès son activation, et %2 en compte %3&#xa0;: le quorum serait perdu et toutes les VM en HA arrêtées. Ramener d’abord le nœud ou le disque de quorum qui manque</translation>
    </message>
    <message>
        <source>To keep an HA guest off, disable its service first (clusvcadm -d). That lasts until the cluster loses its quorum or the last rgmanager stops; for longer, set autostart=&quot;0&quot; for it in cluster.conf, too</source>
        <translation>Pour garder une VM en HA arrêtée, désactiver d’abord son service (clusvcadm -d). Cela tient jusqu’à ce que le cluster perde son quorum ou que le dernier rgmanager s’arrête&#xa0;; pour plus longtemps, mettre aussi autostart=&quot;0&quot; pour elle dans cluster.conf</translation>
    </message>
    <message>
        <source>its failover domain or another service forbids it</source>
        <translation>son domaine de bascule ou un autre service l’interdit</translation>
    </message>
    <message>
        <source>moved in %1</source>
        <translation>migrée en %1</translation>
    </message>
    <message>
        <source>moved in %1, frozen for %2</source>
        <translation>migrée en %1, temps de gel %2</translation>
    </message>
    <message>
        <source>rgmanager has disabled it, but could not stop all of it: a process may be left</source>
        <translation>rgmanager l’a désactivé, mais n’a pas pu tout arrêter&#xa0;: un processus reste peut-être</translation>
    </message>
    <message>
        <source>rgmanager kills a guest that has not shut itself down after 75 s: what it had not written is lost</source>
        <translation>rgmanager tue une VM qui ne s’est pas arrêtée d’elle-même au bout de 75 s&#xa0;: ce qu’elle n’avait pas écrit est perdu</translation>
    </message>
    <message>
        <source>a curved quotation mark stands here: type a plain one</source>
        <translation>un guillemet courbe se trouve ici&#xa0;: tapez un guillemet droit</translation>
    </message>
    <message>
        <source>%1 accepts only %2, which Binôme cannot do: allow keys or passwords in its sshd_config</source>
        <translation>%1 n’accepte que %2, ce que Binôme ne sait pas faire&#xa0;: autorisez les clés ou les mots de passe dans son sshd_config</translation>
    </message>
    <message>
        <source>%1 accepts only keys (%2), and none was found on this computer: choose a key file</source>
        <translation>%1 n’accepte que les clés (%2), et ce poste n’en a aucune&#xa0;: choisissez un fichier de clé</translation>
    </message>
    <message>
        <source>%1 refused the login of %2. Tried: %3. It accepts: %4. Choose another key file, or add this key to ~/.ssh/authorized_keys there</source>
        <translation>%1 a refusé l’authentification de %2. Essayé&#xa0;: %3. Il accepte&#xa0;: %4. Choisissez un autre fichier de clé, ou ajoutez cette clé à ~/.ssh/authorized_keys sur la machine</translation>
    </message>
    <message>
        <source>%1 refused the login of %2. Tried: %3. It accepts: %4. Check the login name, and whether sshd there lets it in this way (PermitRootLogin)</source>
        <translation>%1 a refusé l’authentification de %2. Essayé&#xa0;: %3. Il accepte&#xa0;: %4. Vérifiez le compte, et si le sshd de la machine le laisse entrer ainsi (PermitRootLogin)</translation>
    </message>
    <message>
        <source>%1 refused the login of %2. Tried: %3. It accepts: %4. The system of this computer may forbid the old signature of RSA keys: use an ECDSA key, or run update-crypto-policies --set DEFAULT:SHA1</source>
        <translation>%1 a refusé l’authentification de %2. Essayé&#xa0;: %3. Il accepte&#xa0;: %4. Le système de ce poste interdit peut-être l’ancienne signature des clés RSA&#xa0;: utilisez une clé ECDSA, ou lancez update-crypto-policies --set DEFAULT:SHA1</translation>
    </message>
    <message>
        <source>%1 refused the login of %2 after too many tries. Tried: %3. It accepts: %4. Choose the key file for this machine: it is then offered first</source>
        <translation>%1 a refusé l’authentification de %2 après trop d’essais. Essayé&#xa0;: %3. Il accepte&#xa0;: %4. Choisissez le fichier de clé de cette machine&#xa0;: il est alors proposé en premier</translation>
    </message>
    <message>
        <source>%1 refused the login of %2. Tried: %3. It accepts: %4, RSA keys only with old algorithms: allow old algorithms for this machine</source>
        <translation>%1 a refusé l’authentification de %2. Essayé&#xa0;: %3. Il accepte&#xa0;: %4, les clés RSA seulement avec d’anciens algorithmes&#xa0;: autorisez les anciens algorithmes pour cette machine</translation>
    </message>
    <message>
        <source>The command was told to end and still runs on %1</source>
        <translation>La commande a reçu l’ordre de s’arrêter et tourne encore sur %1</translation>
    </message>
    <message>
        <source>This computer has no socket left for the way to %1 through its jump host</source>
        <translation>Ce poste n’a plus de socket libre pour joindre %1 par son hôte de rebond</translation>
    </message>
    <message>
        <source>%1 was busy with other commands for %2: nothing was sent</source>
        <translation>%1 était occupé par d’autres commandes pendant %2&#xa0;: rien n’a été envoyé</translation>
    </message>
    <message>
        <source>%1 took no command within %2: nothing was sent</source>
        <translation>%1 n’a accepté aucune commande en %2&#xa0;: rien n’a été envoyé</translation>
    </message>
    <message>
        <source>Too much is open on %1 at the same time: close one of its logs or consoles, then try again</source>
        <translation>Trop de choses sont ouvertes en même temps sur %1&#xa0;: fermez un de ses journaux ou une de ses consoles, puis réessayez</translation>
    </message>
    <message>
        <source>What would happen next:</source>
        <translation>Ce qui se passerait ensuite&#xa0;:</translation>
    </message>
    <message>
        <source>what a cluster does that has not two nodes</source>
        <translation>le comportement d’un cluster qui n’a pas deux nœuds</translation>
    </message>
    <message>
        <source>%1 is not in the cluster: nothing starts there</source>
        <translation>%1 n’est pas dans le cluster&#xa0;: rien n’y démarre</translation>
    </message>
    <message>
        <source>%1 is lost already: nobody takes over</source>
        <translation>%1 est déjà perdu&#xa0;: personne ne prend le relais</translation>
    </message>
    <message>
        <source>how %1 is, which does not answer</source>
        <translation>l’état de %1, qui ne répond pas</translation>
    </message>
    <message>
        <source>which guests run on %1</source>
        <translation>les VM en marche sur %1</translation>
    </message>
    <message>
        <source>how many votes %1 would have</source>
        <translation>le nombre de votes qui resteraient à %1</translation>
    </message>
    <message>
        <source>%1 keeps quorum (votes left: %2, needed: %3)</source>
        <translation>%1 garde le quorum (votes restants&#xa0;: %2, requis&#xa0;: %3)</translation>
    </message>
    <message>
        <source>%1 loses quorum (votes left: %2, needed: %3)</source>
        <translation>%1 perd le quorum (votes restants&#xa0;: %2, requis&#xa0;: %3)</translation>
    </message>
    <message>
        <source>no node is left</source>
        <translation>il ne reste aucun nœud</translation>
    </message>
    <message>
        <source>down until somebody helps</source>
        <translation>à l’arrêt jusqu’à ce que quelqu’un intervienne</translation>
    </message>
    <message>
        <source>down until there is quorum again</source>
        <translation>à l’arrêt jusqu’au retour du quorum</translation>
    </message>
    <message>
        <source>not under HA, down until its node is back</source>
        <translation>hors HA, à l’arrêt jusqu’au retour du nœud</translation>
    </message>
    <message>
        <source>down until %1 is known to be off</source>
        <translation>à l’arrêt tant que %1 n’est pas reconnu éteint</translation>
    </message>
    <message>
        <source>whether %1 can be fenced</source>
        <translation>la possibilité de fencer %1</translation>
    </message>
    <message>
        <source>nothing stops, but nobody could fence %1</source>
        <translation>rien ne s’arrête, mais personne ne pourrait fencer %1</translation>
    </message>
    <message>
        <source>%1 hangs</source>
        <translation>%1 figé</translation>
    </message>
    <message>
        <source>%1 without power</source>
        <translation>%1 sans courant</translation>
    </message>
    <message>
        <source>replication link cut</source>
        <translation>lien de réplication coupé</translation>
    </message>
    <message>
        <source>BMC of %1 dead</source>
        <translation>carte IPMI de %1 en panne</translation>
    </message>
    <message>
        <source>%1, %2</source>
        <translation>%1, %2</translation>
    </message>
    <message>
        <source>%1 to %2</source>
        <translation>%1 à %2</translation>
    </message>
    <message>
        <source>not known: %1</source>
        <translation>inconnu&#xa0;: %1</translation>
    </message>
    <message numerus="yes">
        <source>%n guest(s)</source>
        <translation>
            <numerusform>%n VM</numerusform>
            <numerusform>%n VM</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 and %2</source>
        <translation>%1 et %2</translation>
    </message>
    <message>
        <source>%1 would restart on old data</source>
        <translation>redémarrage de %1 sur d’anciennes données</translation>
    </message>
    <message>
        <source>%1 would stay down</source>
        <translation>%1 à l’arrêt</translation>
    </message>
    <message>
        <source>%1 would restart</source>
        <translation>redémarrage de %1</translation>
    </message>
    <message>
        <source>whether %1 still reaches the BMC of %2: tried %3 ago</source>
        <translation>l’accès de %1 à la carte IPMI de %2, testé il y a %3</translation>
    </message>
    <message>
        <source>whether what %1 told %2 ago is still so</source>
        <translation>si ce que %1 a dit il y a %2 est encore vrai</translation>
    </message>
    <message>
        <source>how old the facts of %1 are</source>
        <translation>l’âge des informations de %1</translation>
    </message>
    <message>
        <source>Yes</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>Oui</translation>
    </message>
    <message>
        <source>Yes, but for %1</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>Oui, sauf %1</translation>
    </message>
    <message>
        <source>Not %2: %1</source>
        <translation>Ne tient pas sans %2&#xa0;: %1</translation>
    </message>
    <message>
        <source>Not the replication link: %1</source>
        <translation>Ne tient pas la perte du lien de réplication&#xa0;: %1</translation>
    </message>
    <message>
        <source>Not the BMC of %2: %1</source>
        <translation>Ne tient pas la perte de la carte IPMI de %2&#xa0;: %1</translation>
    </message>
    <message>
        <source>%1 is not in the fence domain: it fences nobody</source>
        <translation>%1 n’est pas dans le domaine de fencing&#xa0;: il ne fence personne</translation>
    </message>
    <message>
        <source>whether %1 is in the fence domain</source>
        <translation>la présence de %1 dans le domaine de fencing</translation>
    </message>
    <message>
        <source>how the fencing ends that %1 waits for now</source>
        <translation>l’issue du fencing que %1 attend en ce moment</translation>
    </message>
    <message>
        <source>%2 is not in the fence domain: nobody fences it</source>
        <translation>%2 n’est pas dans le domaine de fencing&#xa0;: personne ne le fence</translation>
    </message>
    <message>
        <source>how cluster.conf has %2 fenced</source>
        <translation>le fencing prévu pour %2 par cluster.conf</translation>
    </message>
    <message>
        <source>cluster.conf has no fence device for %2</source>
        <translation>cluster.conf n’a pas d’équipement de fencing pour %2</translation>
    </message>
    <message>
        <source>whether all fence devices of %2 work</source>
        <translation>le fonctionnement de tous les équipements de fencing de %2</translation>
    </message>
    <message>
        <source>without quorum %1 fences nobody and stops its HA guests</source>
        <translation>sans quorum, %1 ne fence personne et arrête ses VM en HA</translation>
    </message>
    <message>
        <source>%1 fences %2 by its BMC, which answers it</source>
        <translation>%1 fence %2 par sa carte IPMI, qui lui répond</translation>
    </message>
    <message>
        <source>whether the second fence method of %2 works</source>
        <translation>le fonctionnement de la deuxième méthode de fencing de %2</translation>
    </message>
    <message>
        <source>%1 cannot fence %2, whose BMC does not answer: it waits until somebody acknowledges that %2 is off</source>
        <translation>%1 ne peut pas fencer %2, dont la carte IPMI ne répond pas&#xa0;: il attend que quelqu’un confirme que %2 est éteint</translation>
    </message>
    <message>
        <source>whether %1 reaches the BMC of %2</source>
        <translation>l’accès de %1 à la carte IPMI de %2</translation>
    </message>
    <message>
        <source>whether rgmanager runs on %1</source>
        <translation>la présence de rgmanager sur %1</translation>
    </message>
    <message>
        <source>guests of both nodes write to %1: of what they write after the cut only one side can be kept</source>
        <translation>des VM des deux nœuds écrivent sur %1&#xa0;: de ce qu’elles écrivent après la coupure, un seul côté peut être conservé</translation>
    </message>
    <message>
        <source>to which resources %1 write</source>
        <translation>les ressources sur lesquelles écrivent %1</translation>
    </message>
    <message>
        <source>both nodes go on, but the copies of %1 diverge: somebody has to repair the split brain</source>
        <translation>les deux nœuds continuent, mais les copies de %1 divergent&#xa0;: il faudra réparer le split-brain</translation>
    </message>
    <message>
        <source>both nodes go on, and what is written to %1 is copied when the link is back</source>
        <translation>les deux nœuds continuent&#xa0;; ce qui est écrit sur %1 sera copié au retour du lien</translation>
    </message>
    <message>
        <source>the state of %1 on %2</source>
        <translation>l’état de %1 sur %2</translation>
    </message>
    <message>
        <source>%1 is %2 on %3: nothing can start from it</source>
        <translation>%1 est %2 sur %3&#xa0;: rien ne peut y démarrer</translation>
    </message>
    <message>
        <source>restart on %1 with data of %2</source>
        <translation>redémarrage sur %1 avec les données du %2</translation>
    </message>
    <message>
        <source>restart on %1 with older data</source>
        <translation>redémarrage sur %1 avec des données plus anciennes</translation>
    </message>
    <message>
        <source>on which device the volume group %1 lies</source>
        <translation>le périphérique du groupe de volumes %1</translation>
    </message>
    <message>
        <source>the drive %1 is on its node alone: %2</source>
        <translation>le disque %1 n’existe que sur son nœud&#xa0;: %2</translation>
    </message>
    <message>
        <source>whether both nodes see the same volume group %1</source>
        <translation>si les deux nœuds voient le même groupe de volumes %1</translation>
    </message>
    <message>
        <source>%1 has no bridge %2</source>
        <translation>%1 n’a pas de bridge %2</translation>
    </message>
    <message>
        <source>whether %1 has the bridge %2</source>
        <translation>la présence du bridge %2 sur %1</translation>
    </message>
    <message>
        <source>restart on %1 with current data</source>
        <translation>redémarrage sur %1, données à jour</translation>
    </message>
    <message>
        <source>where the disks lie</source>
        <translation>l’emplacement des disques</translation>
    </message>
    <message>
        <source>whether %1 has the device for %2</source>
        <translation>la présence sur %1 du périphérique de %2</translation>
    </message>
    <message>
        <source>whether %1 has memory for them</source>
        <translation>la mémoire disponible pour elles sur %1</translation>
    </message>
    <message>
        <source>%1 has memory for them</source>
        <translation>%1 a assez de mémoire pour elles</translation>
    </message>
    <message>
        <source>%1 has %2 of memory free, they need %3</source>
        <translation>%1 a %2 de mémoire libre, il en faut %3</translation>
    </message>
    <message>
        <source>whether the vote of %1 lasts: it is silent</source>
        <translation>si le vote de %1, qui ne répond plus, va durer</translation>
    </message>
    <message>
        <source>%1 wrote %2 that %3 does not have. Once it is Secondary, DRBD throws them away as soon as the two meet again (after-sb-1pri discard-secondary)</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>%1 a écrit %2 que %3 n’a pas. Une fois Secondary, DRBD les écrase dès que les deux se retrouvent (after-sb-1pri discard-secondary)</translation>
    </message>
    <message>
        <source>Make %1 Primary on %2 to see what it holds</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>Passer %1 Primary sur %2 pour voir ce qu’elle contient</translation>
    </message>
    <message>
        <source>Both sides of %1 are Secondary, so that nobody can list its volumes. Nothing is thrown away yet: plan the repair again afterwards</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>Les deux côtés de %1 sont Secondary, personne ne peut donc lister ses volumes. Rien n’est encore écrasé&#xa0;: refaites ensuite le plan de la réparation</translation>
    </message>
    <message>
        <source>Guest %1 runs on %2 alone now: plan it again</source>
        <translation>La VM %1 ne tourne plus que sur %2&#xa0;: refaites le plan</translation>
    </message>
    <message>
        <source>End the process of guest %1</source>
        <translation>Terminer le processus de la VM %1</translation>
    </message>
    <message>
        <source>Guest %1 is being migrated: plan the repair again once it has arrived</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>La VM %1 est en cours de migration&#xa0;: refaites le plan de la réparation une fois qu’elle est arrivée</translation>
    </message>
    <message>
        <source>Until then the quorum disk must not fail either: without it %1 loses quorum, and its HA guests stop</source>
        <translation>D’ici là, le disque de quorum ne doit pas tomber non plus&#xa0;: sans lui, %1 perd le quorum et ses VM en HA s’arrêtent</translation>
    </message>
    <message>
        <source>both nodes keep quorum and fence each other: the faster one lives</source>
        <translation>les deux nœuds gardent le quorum et se fencent l’un l’autre&#xa0;: le plus rapide survit</translation>
    </message>
    <message>
        <source>which of the nodes lives</source>
        <translation>lequel des nœuds survit</translation>
    </message>
    <message>
        <source>runs, out of reach without a network</source>
        <translation>tourne, mais injoignable sans réseau</translation>
    </message>
    <message>
        <source>%1 without its network</source>
        <translation>%1 privé de son réseau</translation>
    </message>
    <message>
        <source>the network of %1</source>
        <translation>le réseau de %1</translation>
    </message>
    <message>
        <source>the replication link</source>
        <translation>le lien de réplication</translation>
    </message>
    <message>
        <source>the BMC of %1</source>
        <translation>la carte IPMI de %1</translation>
    </message>
    <message>
        <source>first %1</source>
        <translation>d’abord %1</translation>
    </message>
    <message>
        <source>%1, then %2</source>
        <translation>%1, puis %2</translation>
    </message>
    <message>
        <source>oldest proof: %1 ago; switches and power supplies are not looked at</source>
        <translation>constat le plus ancien&#xa0;: il y a %1&#xa0;; commutateurs et alimentations non examinés</translation>
    </message>
    <message>
        <source>Not the network of %2: %1</source>
        <translation>Ne tient pas la perte du réseau de %2&#xa0;: %1</translation>
    </message>
    <message>
        <source>the cluster would survive its next failure again</source>
        <translation>le cluster tiendrait de nouveau la prochaine panne</translation>
    </message>
    <message>
        <source>its failover domain keeps it off %1</source>
        <translation>son domaine de bascule l’écarte de %1</translation>
    </message>
    <message>
        <source>exclusive: it cannot run beside %1</source>
        <translation>exclusive&#xa0;: elle ne peut tourner à côté de %1</translation>
    </message>
    <message>
        <source>which starts first: it cannot run beside %1 (exclusive)</source>
        <translation>laquelle démarre en premier&#xa0;: elle ne peut tourner à côté de %1 (exclusive)</translation>
    </message>
    <message>
        <source>%1 says: %2 is a member since %3</source>
        <translation>%1 dit&#xa0;: %2 est membre depuis %3</translation>
    </message>
    <message>
        <source>%1 says: %2 is no member of the cluster</source>
        <translation>%1 dit&#xa0;: %2 n’est pas membre du cluster</translation>
    </message>
    <message>
        <source>%2 still counts %1 as a member</source>
        <translation>%2 compte encore %1 parmi les membres</translation>
    </message>
    <message>
        <source>%2 does not see %1 back in the cluster yet</source>
        <translation>%2 ne voit pas encore %1 de retour dans le cluster</translation>
    </message>
    <message>
        <source>The BMC of %1 does not answer</source>
        <translation>La carte IPMI de %1 ne répond pas</translation>
    </message>
    <message>
        <source>The BMC of %1 still says off</source>
        <translation>La carte IPMI de %1 dit encore&#xa0;: éteint</translation>
    </message>
    <message>
        <source>The BMC of %1 still says on</source>
        <translation>La carte IPMI de %1 dit encore&#xa0;: allumé</translation>
    </message>
    <message>
        <source>The BMC of %1 does not say off: nothing was changed</source>
        <translation>La carte IPMI de %1 ne dit pas «&#xa0;éteint&#xa0;»&#xa0;: rien n’a été changé</translation>
    </message>
    <message>
        <source>“%1” has lanplus=&quot;%2&quot;: that is off since Proxmox VE 3.3, but on before</source>
        <translation>«&#xa0;%1&#xa0;» a lanplus=&quot;%2&quot;&#xa0;: désactivé depuis Proxmox VE 3.3, mais activé avant</translation>
    </message>
    <message>
        <source>%1 for more than %2</source>
        <translation>%1 pendant plus de %2</translation>
    </message>
    <message>
        <source>Reset the failed HA service of %1</source>
        <translation>Réinitialiser le service HA en échec de %1</translation>
    </message>
    <message>
        <source>%1 is alone in its cluster, without quorum: give it quorum on its own first</source>
        <translation>%1 est seul dans son cluster, sans quorum&#xa0;: donnez-lui d’abord le quorum à lui seul</translation>
    </message>
    <message>
        <source>Move all guests off %1</source>
        <translation>Évacuer les VM de %1</translation>
    </message>
    <message>
        <source>Put %1 into maintenance</source>
        <translation>Mettre %1 en maintenance</translation>
    </message>
    <message>
        <source>Restart %1 cleanly</source>
        <translation>Redémarrer %1 proprement</translation>
    </message>
    <message>
        <source>Shut down %1 cleanly</source>
        <translation>Arrêter %1 proprement</translation>
    </message>
    <message>
        <source>Give %1 quorum on its own</source>
        <translation>Donner le quorum à %1 seul</translation>
    </message>
    <message>
        <source>Switch on the locator LED of %1</source>
        <translation>Allumer le voyant de repérage de %1</translation>
    </message>
    <message>
        <source>Done and verified.</source>
        <translation>Fait et vérifié.</translation>
    </message>
    <message>
        <source>Guest %1, with its disk on %2, runs on %3: nothing was thrown away</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>La VM %1, dont le disque est sur %2, tourne sur %3&#xa0;: rien n’a été jeté</translation>
    </message>
    <message>
        <source>act on one side of a DRBD resource</source>
        <translation>agir sur un côté d’une ressource DRBD</translation>
    </message>
    <message>
        <source>ACTION is connect, disconnect, pause-sync, resume-sync, verify, repair (after a verify: the blocks that differ are copied to NODE), invalidate (the copy of NODE is thrown away and made again), primary, secondary, attach, detach, adjust, or rate: of the resync, KIB a second until the next adjust, or without KIB the configured one.</source>
        <translation>ACTION vaut connect, disconnect, pause-sync, resume-sync, verify, repair (après un verify&#xa0;: les blocs qui diffèrent sont copiés vers NODE), invalidate (la copie de NODE est jetée et refaite), primary, secondary, attach, detach, adjust, ou rate&#xa0;: le débit de la resynchronisation, KIB par seconde jusqu’au prochain adjust, ou sans KIB celui de la configuration.</translation>
    </message>
    <message>
        <source>tell what each side of a split brain wrote, and repair it</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>dire ce que chaque côté d’un split-brain a écrit, et le réparer</translation>
    </message>
    <message>
        <source>With CLUSTER alone nothing is changed; exit status 1: sides are apart. --discard overwrites what NODE wrote alone. Before that its volumes are copied to FOLDER there, on a disk of its own; at the end they are written back where nobody else wrote, unless --leave-copies is given. --save copies more volumes, --give-up loses them without a copy: GROUP/VOLUME, with commas between. --finish does what a repair that stopped half way left, once both sides are together.</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>Avec CLUSTER seul, rien n’est changé&#xa0;; code de retour 1&#xa0;: des côtés sont séparés. --discard écrase ce que NODE a écrit seul. Avant cela, ses volumes sont copiés là-bas dans FOLDER, sur un autre disque&#xa0;; à la fin ils sont réécrits là où personne d’autre n’a écrit, sauf avec --leave-copies. --save copie d’autres volumes, --give-up les perd sans copie&#xa0;: GROUPE/VOLUME, séparés par des virgules. --finish fait ce qu’une réparation arrêtée à mi-chemin a laissé, une fois les deux côtés réunis.</translation>
    </message>
    <message>
        <source>one CLUSTER, an ACTION, one RESOURCE and one NODE are needed</source>
        <translation>il faut un CLUSTER, une ACTION, une RESOURCE et un NODE</translation>
    </message>
    <message>
        <source>“%1” is no rate in KiB/s</source>
        <translation>«&#xa0;%1&#xa0;» n’est pas un débit en Kio/s</translation>
    </message>
    <message>
        <source>The sides of %1 are apart: say which is given up, --discard</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>Les côtés de %1 sont séparés&#xa0;: dites lequel est sacrifié, --discard</translation>
    </message>
    <message>
        <source>one CLUSTER is needed; for a repair one RESOURCE too, and --discard or --finish</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>il faut un CLUSTER&#xa0;; pour une réparation, aussi une RESOURCE, et --discard ou --finish</translation>
    </message>
    <message>
        <source>none</source>
        <translation>aucune</translation>
    </message>
    <message>
        <source>lost if it is given up: %1</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>perdu s’il est sacrifié&#xa0;: %1</translation>
    </message>
    <message>
        <source>guests that run there: %1</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>VM qui y tournent&#xa0;: %1</translation>
    </message>
    <message>
        <source>copied before: %1 (%2)</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>copié avant&#xa0;: %1 (%2)</translation>
    </message>
    <message>
        <source>No resource has sides that are apart.</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>Aucune ressource n’a ses côtés séparés.</translation>
    </message>
    <message>
        <source>Recommended to give up: %1</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>À sacrifier de préférence&#xa0;: %1</translation>
    </message>
    <message>
        <source>a name</source>
        <translation>un nom</translation>
    </message>
    <message>
        <source>a node</source>
        <translation>un nœud</translation>
    </message>
    <message>
        <source>a list of resources</source>
        <translation>une liste de ressources</translation>
    </message>
    <message>
        <source>corosync-qdevice does not run on %1: the third vote does not count for it</source>
        <translation>corosync-qdevice ne tourne pas sur %1&#xa0;: le troisième vote ne compte pas pour lui</translation>
    </message>
    <message>
        <source>corosync-qdevice on %1 does not answer: the third vote does not count for it</source>
        <translation>corosync-qdevice ne répond pas sur %1&#xa0;: le troisième vote ne compte pas pour lui</translation>
    </message>
    <message>
        <source>%1 does not get the vote of the quorum server</source>
        <translation>%1 ne reçoit pas le vote du serveur de quorum</translation>
    </message>
    <message>
        <source>Link %1 of the cluster network is cut, from %2 to %3: the cluster goes on over the others</source>
        <translation>Le lien %1 du réseau du cluster est coupé, de %2 à %3&#xa0;: le cluster continue par les autres</translation>
    </message>
    <message>
        <source>Fencing is switched off (stonith-enabled=false): when the nodes lose each other, both may run the same guest</source>
        <translation>Le fencing est désactivé (stonith-enabled=false)&#xa0;: si les nœuds se perdent de vue, la même VM peut tourner sur les deux</translation>
    </message>
    <message>
        <source>The fence device %1 failed on %2: the node that it cuts may not be fenced when it must be</source>
        <translation>L’équipement de fencing %1 a échoué sur %2&#xa0;: le nœud qu’il coupe risque de ne pas être fencé le moment venu</translation>
    </message>
    <message>
        <source>That %1 was off is a person&apos;s word: no device saw it</source>
        <translation>%1 a été déclaré éteint par une personne&#xa0;: aucun équipement ne l’a constaté</translation>
    </message>
    <message>
        <source>%1 may not run on %2 since a command banned it there: it is not taken over when the other node fails</source>
        <translation>Une commande a interdit %1 sur %2&#xa0;: il n’y sera pas repris si l’autre nœud tombe</translation>
    </message>
    <message>
        <source>HA runs %1 and would undo it: enable or disable its service instead</source>
        <translation>La HA fait tourner %1 et annulerait l’action&#xa0;: activez ou désactivez plutôt son service</translation>
    </message>
    <message>
        <source>Start %1 under HA</source>
        <translation>Démarrer %1 par la HA</translation>
    </message>
    <message>
        <source>Stop %1 under HA</source>
        <translation>Arrêter %1 par la HA</translation>
    </message>
    <message>
        <source>Not on this kind of cluster</source>
        <translation>Pas sur ce type de cluster</translation>
    </message>
    <message>
        <source>Let the HA manager start %1</source>
        <translation>Faire démarrer %1 par le gestionnaire HA</translation>
    </message>
    <message>
        <source>%1 is %2, not stopped</source>
        <translation>%1 est «&#xa0;%2&#xa0;», et non arrêtée</translation>
    </message>
    <message>
        <source>%1 is %2, not started</source>
        <translation>%1 est «&#xa0;%2&#xa0;», et non démarrée</translation>
    </message>
    <message>
        <source>Let the HA manager shut %1 down</source>
        <translation>Faire arrêter %1 par le gestionnaire HA</translation>
    </message>
    <message>
        <source>%1 is %2: only what is started can be moved</source>
        <translation>%1 est «&#xa0;%2&#xa0;»&#xa0;: seul ce qui est démarré peut être déplacé</translation>
    </message>
    <message>
        <source>Let the HA manager move %1 to %2</source>
        <translation>Faire déplacer %1 vers %2 par le gestionnaire HA</translation>
    </message>
    <message>
        <source>Let the HA manager stop %1 and start it on %2</source>
        <translation>Faire arrêter %1 puis la démarrer sur %2 par le gestionnaire HA</translation>
    </message>
    <message>
        <source>Let the HA manager forget the failure of %1</source>
        <translation>Faire oublier l’échec de %1 au gestionnaire HA</translation>
    </message>
    <message>
        <source>No node tells that the HA manager works: without quorum it does nothing</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>Aucun nœud ne dit que le gestionnaire HA travaille&#xa0;: sans quorum il ne fait rien</translation>
    </message>
    <message>
        <source>%1 is frozen: HA is disarmed, or its node restarts</source>
        <translation>%1 est gelée&#xa0;: la HA est désarmée, ou son nœud redémarre</translation>
    </message>
    <message>
        <source>%1 is %2</source>
        <translation>%1 est «&#xa0;%2&#xa0;»</translation>
    </message>
    <message>
        <source>still running on %1: %2</source>
        <translation>tournent encore sur %1&#xa0;: %2</translation>
    </message>
    <message>
        <source>These guests move to %1, and back afterwards: %2</source>
        <translation>Ces VM partent vers %1, et reviennent ensuite&#xa0;: %2</translation>
    </message>
    <message>
        <source>Not under HA, so they stay on %1: %2</source>
        <translation>Hors HA, elles restent donc sur %1&#xa0;: %2</translation>
    </message>
    <message>
        <source>Until it ends, %1 must not fail: nothing starts on %2</source>
        <translation>Jusqu’à la fin, %1 ne doit pas tomber&#xa0;: rien ne démarre sur %2</translation>
    </message>
    <message>
        <source>The HA manager does not tell of %1: it knows a node from the first guest under HA on</source>
        <translation>Le gestionnaire HA ne dit rien de %1&#xa0;: il connaît un nœud à partir de la première VM sous HA</translation>
    </message>
    <message>
        <source>%1 is in maintenance already</source>
        <translation>%1 est déjà en maintenance</translation>
    </message>
    <message>
        <source>%1 is not in maintenance</source>
        <translation>%1 n’est pas en maintenance</translation>
    </message>
    <message>
        <source>Let the HA manager empty %1</source>
        <translation>Faire évacuer %1 par le gestionnaire HA</translation>
    </message>
    <message>
        <source>Let the HA manager use %1 again</source>
        <translation>Rendre %1 au gestionnaire HA</translation>
    </message>
    <message>
        <source>%1 says %2</source>
        <translation>%1 dit «&#xa0;%2&#xa0;»</translation>
    </message>
    <message>
        <source>%1 has no quorum, %2 of %3 votes: %4</source>
        <translation>%1 n’a pas le quorum, %2 votes sur %3&#xa0;: %4</translation>
    </message>
    <message>
        <source>It goes on when it sees %1 or the third vote again</source>
        <translation>Il reprend dès qu’il revoit %1 ou le troisième vote</translation>
    </message>
    <message numerus="yes">
        <source>%1 is lost: %n guest(s) are down (%2) until its watchdog has surely reset it</source>
        <translation>
            <numerusform>%1 est perdu&#xa0;: %n VM est arrêtée (%2) jusqu’à ce que son watchdog l’ait sûrement redémarré</numerusform>
            <numerusform>%1 est perdu&#xa0;: %n VM sont arrêtées (%2) jusqu’à ce que son watchdog l’ait sûrement redémarré</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>HA gave up on %n guest(s) (%1): they stay down until their state is reset</source>
        <translation>
            <numerusform>La HA a renoncé à %n VM (%1)&#xa0;: elle reste arrêtée jusqu’à ce que son état soit remis à zéro</numerusform>
            <numerusform>La HA a renoncé à %n VM (%1)&#xa0;: elles restent arrêtées jusqu’à ce que leur état soit remis à zéro</numerusform>
        </translation>
    </message>
    <message>
        <source>HA is disarmed: no guest is watched or started elsewhere until it is armed again</source>
        <translation>La HA est désarmée&#xa0;: aucune VM n’est surveillée ni démarrée ailleurs jusqu’à ce qu’elle soit réarmée</translation>
    </message>
    <message>
        <source>%1 is in maintenance, also after a restart: no HA guest starts there until somebody ends it</source>
        <translation>%1 est en maintenance, même après un redémarrage&#xa0;: aucune VM sous HA n’y démarre tant que personne n’y met fin</translation>
    </message>
    <message>
        <source>a node that has HA guests resets itself after a minute, and /etc/pve is read-only</source>
        <translation>un nœud qui a des VM sous HA se redémarre au bout d’une minute, et /etc/pve est en lecture seule</translation>
    </message>
    <message>
        <source>without quorum %1 resets itself after a minute if it has HA guests</source>
        <translation>sans quorum, %1 se redémarre au bout d’une minute s’il a des VM sous HA</translation>
    </message>
    <message>
        <source>whether the HA manager works</source>
        <translation>si le gestionnaire HA travaille</translation>
    </message>
    <message>
        <source>HA is disarmed: nothing is started elsewhere</source>
        <translation>la HA est désarmée&#xa0;: rien n’est démarré ailleurs</translation>
    </message>
    <message>
        <source>%1 waits until the watchdog of %2 has surely reset it</source>
        <translation>%1 attend que le watchdog de %2 l’ait sûrement redémarré</translation>
    </message>
    <message>
        <source>frozen, so that %1 starts it nowhere</source>
        <translation>gelée, donc %1 ne la démarre nulle part</translation>
    </message>
    <message>
        <source>what %1 does with it while it is %2</source>
        <translation>ce que %1 en fait tant qu’elle est «&#xa0;%2&#xa0;»</translation>
    </message>
    <message>
        <source>%1 is in maintenance: nothing starts there</source>
        <translation>%1 est en maintenance&#xa0;: rien n’y démarre</translation>
    </message>
    <message>
        <source>restart on %1 with the data of its last replication</source>
        <translation>redémarrage sur %1 avec les données de sa dernière réplication</translation>
    </message>
    <message>
        <source>no “}” where no section is open</source>
        <translation>pas de «&#xa0;}&#xa0;» là où aucune section n’est ouverte</translation>
    </message>
    <message>
        <source>“key: value”, “section {” or “}”</source>
        <translation>«&#xa0;clé&#xa0;: valeur&#xa0;», «&#xa0;section {&#xa0;» ou «&#xa0;}&#xa0;»</translation>
    </message>
    <message>
        <source>“}” behind the section %1</source>
        <translation>«&#xa0;}&#xa0;» après la section %1</translation>
    </message>
    <message>
        <source>the lines of corosync.conf</source>
        <translation>les lignes de corosync.conf</translation>
    </message>
    <message>
        <source>corosync does not answer on %1</source>
        <translation>corosync ne répond pas sur %1</translation>
    </message>
    <message>
        <source>corosync.conf of %1 cannot be read</source>
        <translation>corosync.conf de %1 ne peut pas être lu</translation>
    </message>
    <message>
        <source>The state of the HA manager cannot be read on %1</source>
        <translation>L’état du gestionnaire HA ne peut pas être lu sur %1</translation>
    </message>
    <message>
        <source>/etc/pve/.members cannot be read on %1</source>
        <translation>/etc/pve/.members ne peut pas être lu sur %1</translation>
    </message>
    <message>
        <source>Move %1 to %2</source>
        <translation>Déplacer %1 vers %2</translation>
    </message>
    <message>
        <source>Let Pacemaker stop %1</source>
        <translation>Faire arrêter %1 par Pacemaker</translation>
    </message>
    <message>
        <source>Let Pacemaker start %1</source>
        <translation>Faire démarrer %1 par Pacemaker</translation>
    </message>
    <message>
        <source>Take away the rule that the move of %1 left, if it stays there without it</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>Retirer la règle laissée par le déplacement de %1, si elle y reste sans cette règle</translation>
    </message>
    <message>
        <source>Let Pacemaker move %1</source>
        <translation>Faire déplacer %1 par Pacemaker</translation>
    </message>
    <message>
        <source>Let Pacemaker forget the failure of %1</source>
        <translation>Faire oublier l’échec de %1 à Pacemaker</translation>
    </message>
    <message>
        <source>No node with quorum tells that Pacemaker works</source>
        <translation>Aucun nœud ayant le quorum ne dit que Pacemaker travaille</translation>
    </message>
    <message>
        <source>%1 is not managed: Pacemaker leaves it alone</source>
        <translation>%1 n’est pas gérée&#xa0;: Pacemaker la laisse tranquille</translation>
    </message>
    <message>
        <source>Let Pacemaker empty %1</source>
        <translation>Faire évacuer %1 par Pacemaker</translation>
    </message>
    <message>
        <source>Let Pacemaker use %1 again</source>
        <translation>Rendre %1 à Pacemaker</translation>
    </message>
    <message>
        <source>no device says yet that it cut %1</source>
        <translation>aucun dispositif ne dit encore qu’il a coupé %1</translation>
    </message>
    <message>
        <source>Pacemaker fences nobody: it is switched off, or does not tell</source>
        <translation>Pacemaker ne fence personne&#xa0;: c’est désactivé, ou il ne le dit pas</translation>
    </message>
    <message>
        <source>Let Pacemaker fence %1</source>
        <translation>Faire fencer %1 par Pacemaker</translation>
    </message>
    <message>
        <source>A cluster of %1 has no such action</source>
        <translation>Un cluster de %1 n’a pas cette action</translation>
    </message>
    <message>
        <source>third vote lost</source>
        <translation>troisième vote perdu</translation>
    </message>
    <message>
        <source>the third vote</source>
        <translation>le troisième vote</translation>
    </message>
    <message>
        <source>Not the third vote: %1</source>
        <translation>Ne tient pas la perte du troisième vote&#xa0;: %1</translation>
    </message>
    <message>
        <source>Pacemaker stops what runs there, unless it was told otherwise</source>
        <translation>Pacemaker arrête ce qui y tourne, sauf consigne contraire</translation>
    </message>
    <message>
        <source>without quorum %1 fences nobody and starts nothing</source>
        <translation>sans quorum, %1 ne fence personne et ne démarre rien</translation>
    </message>
    <message>
        <source>whether %1 can fence %2</source>
        <translation>si %1 peut fencer %2</translation>
    </message>
    <message>
        <source>fencing is switched off: both nodes may run the same guest</source>
        <translation>le fencing est désactivé&#xa0;: les deux nœuds peuvent faire tourner la même VM</translation>
    </message>
    <message>
        <source>%1 cannot fence %2: it waits until somebody confirms that %2 is off</source>
        <translation>%1 ne peut pas fencer %2&#xa0;: il attend que quelqu’un confirme que %2 est éteint</translation>
    </message>
    <message>
        <source>%1 fences %2: its device answered the last check</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>%1 fence %2&#xa0;: son dispositif a répondu au dernier contrôle</translation>
    </message>
    <message>
        <source>what %1 knows of it</source>
        <translation>ce que %1 en sait</translation>
    </message>
    <message>
        <source>not managed, so that %1 starts it nowhere</source>
        <translation>non gérée, donc %1 ne la démarre nulle part</translation>
    </message>
    <message>
        <source>a rule bans it from %1: %2</source>
        <translation>une règle l’écarte de %1&#xa0;: %2</translation>
    </message>
    <message>
        <source>%1: %2 says %3</source>
        <translation>%1&#xa0;: %2 dit «&#xa0;%3&#xa0;»</translation>
    </message>
    <message>
        <source>the oldest copy is of %1</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>la plus vieille copie est du %1</translation>
    </message>
    <message>
        <source>nothing was copied yet</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>rien n’a encore été copié</translation>
    </message>
    <message numerus="yes">
        <source>%n guest(s) are not copied any more: %1</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>
            <numerusform>%n VM n’est plus copiée&#xa0;: %1</numerusform>
            <numerusform>%n VM ne sont plus copiées&#xa0;: %1</numerusform>
        </translation>
    </message>
    <message>
        <source>Each guest is copied now and then</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>Chaque VM est copiée de temps en temps</translation>
    </message>
    <message>
        <source>a guest&apos;s job</source>
        <translation>le travail d’une VM</translation>
    </message>
    <message>
        <source>Pacemaker does not run on %1</source>
        <translation>Pacemaker ne tourne pas sur %1</translation>
    </message>
    <message>
        <source>Pacemaker does not answer on %1</source>
        <translation>Pacemaker ne répond pas sur %1</translation>
    </message>
    <message>
        <source>The state of the storage replication cannot be read on %1</source>
        <translation>L’état de la réplication de stockage ne peut pas être lu sur %1</translation>
    </message>
    <message>
        <source>%1 says: %2 is a member of the cluster</source>
        <translation>%1 dit&#xa0;: %2 est membre du cluster</translation>
    </message>
    <message>
        <source>drbdsetup does not answer on %1</source>
        <translation>drbdsetup ne répond pas sur %1</translation>
    </message>
    <message>
        <source>restart on %1 with old data: its replication fails</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>redémarrage sur %1 avec de vieilles données&#xa0;: sa réplication échoue</translation>
    </message>
    <message>
        <source>when it was last replicated to %1</source>
        <translation>quand elle a été répliquée pour la dernière fois vers %1</translation>
    </message>
    <message>
        <source>corosync does not answer on %1: it keeps its old file, and may not join before it has the new one</source>
        <translation>corosync ne répond pas sur %1&#xa0;: ce nœud garde son ancien fichier et risque de ne pas rejoindre le cluster avant d’avoir le nouveau</translation>
    </message>
    <message>
        <source>No node has quorum: /etc/pve is read-only then</source>
        <translation>Aucun nœud n’a le quorum&#xa0;: /etc/pve est alors en lecture seule</translation>
    </message>
    <message>
        <source>No node tells its %1</source>
        <translation>Aucun nœud ne donne son %1</translation>
    </message>
    <message>
        <source>%2 on %1 is no longer the one that was opened: somebody else changed it</source>
        <translation>%2 sur %1 n’est plus celui qui a été ouvert&#xa0;: quelqu’un d’autre l’a modifié</translation>
    </message>
    <message>
        <source>%1 has another %2 than the one that was opened: it is replaced</source>
        <translation>%1 a un autre %2 que celui qui a été ouvert&#xa0;: il sera remplacé</translation>
    </message>
    <message>
        <source>This file needs %1 votes as soon as it is active, and %2 are there: the quorum would be lost. Bring the missing node or the quorum server back first</source>
        <translation>Ce fichier exige %1 votes dès qu’il est actif, et il y en a %2&#xa0;: le quorum serait perdu. Ramenez d’abord le nœud manquant ou le serveur de quorum</translation>
    </message>
    <message>
        <source>HA is active: should this file part the nodes, those without quorum reset themselves after a minute. “ha-manager crm-command disarm-ha freeze” prevents it from Proxmox VE 9 on</source>
        <translation>La HA est active&#xa0;: si ce fichier sépare les nœuds, ceux qui n’ont plus le quorum redémarrent d’eux-mêmes au bout d’une minute. «&#xa0;ha-manager crm-command disarm-ha freeze&#xa0;» l’évite à partir de Proxmox VE 9</translation>
    </message>
    <message>
        <source>Write version %1 beside, and let corosync on %2 test it</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>Écrire la version %1 à côté et la faire vérifier par corosync sur %2</translation>
    </message>
    <message>
        <source>Put it in its place on %1</source>
        <translation>La mettre en place sur %1</translation>
    </message>
    <message>
        <source>Let every corosync read its file again</source>
        <translation>Faire relire son fichier à chaque corosync</translation>
    </message>
    <message>
        <source>%1 does not run version %2 yet; its journal says why, by “journalctl -u corosync”</source>
        <translation>%1 n’utilise pas encore la version %2&#xa0;; «&#xa0;journalctl -u corosync&#xa0;» y dit pourquoi</translation>
    </message>
    <message>
        <source>See that %1 runs version %2</source>
        <translation>Vérifier que %1 utilise la version %2</translation>
    </message>
    <message>
        <source>Activate version %1 of %2</source>
        <translation>Activer la version %1 de %2</translation>
    </message>
    <message>
        <source>%2 does not answer on %1: there are no votes to lower</source>
        <translation>%2 ne répond pas sur %1&#xa0;: il n’y a pas de votes à abaisser</translation>
    </message>
    <message>
        <source>No BMC of %1 is known: write its login and address into the list of the cluster&apos;s machines</source>
        <translation>Aucune carte IPMI de %1 n’est connue&#xa0;: indiquez son compte et son adresse dans la liste des machines du cluster</translation>
    </message>
    <message>
        <source>No other node has quorum: the cluster does nothing by itself, and you cut %1 in its place. What still runs there stops</source>
        <translation>Aucun autre nœud n’a le quorum&#xa0;: le cluster ne fait rien de lui-même, et vous coupez %1 à sa place. Ce qui y tourne encore s’arrête</translation>
    </message>
    <message>
        <source>See %1 leave the cluster</source>
        <translation>Voir %1 quitter le cluster</translation>
    </message>
    <message>
        <source>%1 answers and is a member of the cluster: restart it or shut it down from within, or fence it</source>
        <translation>%1 répond et est membre du cluster&#xa0;: redémarrez-le ou arrêtez-le de l’intérieur, ou fencez-le</translation>
    </message>
    <message>
        <source>%1 is still a member: %2 will take it for dead and may fence it, which can switch it on again</source>
        <translation>%1 est encore membre&#xa0;: %2 le croira mort et risque de le fencer, ce qui peut le rallumer</translation>
    </message>
    <message>
        <source>The BMC of %1 says that it is on: what hangs has to be reset</source>
        <translation>La carte IPMI de %1 dit qu’il est allumé&#xa0;: une machine bloquée se réinitialise</translation>
    </message>
    <message>
        <source>No other node with quorum is seen. With the third vote %1 has quorum alone and starts the guests on its own copy, which may be the older one</source>
        <translation>Aucun autre nœud n’est vu avec le quorum. Avec le troisième vote, %1 a le quorum seul et démarre les VM sur sa propre copie, qui est peut-être la plus ancienne</translation>
    </message>
    <message>
        <source>%1 does not answer: nothing can be asked of it but by its BMC</source>
        <translation>%1 ne répond pas&#xa0;: seule sa carte IPMI peut encore agir</translation>
    </message>
    <message>
        <source>No other node would stay that has quorum</source>
        <translation>Il ne resterait aucun autre nœud avec le quorum</translation>
    </message>
    <message>
        <source>Down until %1 is back, as HA leaves them where they are: %3. Its maintenance moves them first, while they run</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>Arrêtées jusqu’au retour de %1, car la HA les laisse où elles sont&#xa0;: %3. Sa maintenance les déplace d’abord, à chaud</translation>
    </message>
    <message>
        <source>Moved to %2, some with an outage: %3. The maintenance of %1 moves them first, while they run</source>
        <translation>Déplacées vers %2, certaines avec une coupure&#xa0;: %3. La maintenance de %1 les déplace d’abord, à chaud</translation>
    </message>
    <message>
        <source>Pacemaker does not wait for %1 to be fenced: there is nothing to acknowledge</source>
        <translation>Pacemaker n’attend pas le fencing de %1&#xa0;: il n’y a rien à acquitter</translation>
    </message>
    <message>
        <source>Pacemaker still waits for %1 to be fenced</source>
        <translation>Pacemaker attend encore le fencing de %1</translation>
    </message>
    <message>
        <source>Tell Pacemaker that %1 is off</source>
        <translation>Dire à Pacemaker que %1 est éteint</translation>
    </message>
    <message>
        <source>With quorum, %1 starts the guests under HA of the missing node, some two minutes later</source>
        <translation>Avec le quorum, %1 démarre les VM en HA du nœud manquant, environ deux minutes plus tard</translation>
    </message>
    <message>
        <source>The file changed while it was read: try again</source>
        <translation>Le fichier a changé pendant la lecture&#xa0;: réessayez</translation>
    </message>
    <message>
        <source>this line is longer than the 510 bytes that corosync reads</source>
        <translation>cette ligne dépasse les 510 octets que lit corosync</translation>
    </message>
    <message>
        <source>no name stands before the opening “{”</source>
        <translation>aucun nom ne précède l’accolade ouvrante «&#xa0;{&#xa0;»</translation>
    </message>
    <message>
        <source>something follows the opening “{”: it belongs on a line of its own</source>
        <translation>quelque chose suit l’accolade ouvrante «&#xa0;{&#xa0;»&#xa0;: il faut une ligne à part</translation>
    </message>
    <message>
        <source>no name stands before the “:”</source>
        <translation>aucun nom ne précède le deux-points</translation>
    </message>
    <message>
        <source>the closing “}” belongs on a line of its own</source>
        <translation>l’accolade fermante «&#xa0;}&#xa0;» doit être seule sur sa ligne</translation>
    </message>
    <message>
        <source>There is no section totem</source>
        <translation>Il n’y a pas de section totem</translation>
    </message>
    <message>
        <source>No higher version number is left</source>
        <translation>Il ne reste aucun numéro de version plus élevé</translation>
    </message>
    <message>
        <source>%1 takes a whole number, not “%2”</source>
        <translation>%1 attend un nombre entier, pas «&#xa0;%2&#xa0;»</translation>
    </message>
    <message>
        <source>corosync refuses the whole file</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>corosync refuse tout le fichier</translation>
    </message>
    <message>
        <source>%1 is one of %2, not “%3”</source>
        <translation>%1 peut valoir %2, mais pas «&#xa0;%3&#xa0;»</translation>
    </message>
    <message>
        <source>corosync-qdevice does not start</source>
        <translation>corosync-qdevice ne démarre pas</translation>
    </message>
    <message>
        <source>totem needs its line with version 2</source>
        <translation>il manque la ligne version 2 dans totem</translation>
    </message>
    <message>
        <source>crypto_cipher needs a crypto_hash beside it</source>
        <translation>crypto_cipher exige aussi un crypto_hash</translation>
    </message>
    <message>
        <source>only the transport knet encrypts</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>seul le transport knet chiffre</translation>
    </message>
    <message>
        <source>a token of %1 ms is short</source>
        <translation>un token de %1 ms est court</translation>
    </message>
    <message>
        <source>a switch that pauses for a moment, or a busy node, then counts as a dead one</source>
        <translation>un switch qui marque une pause, ou un nœud chargé, passe alors pour mort</translation>
    </message>
    <message>
        <source>consensus has to be at least 1.2 times the token: %1 ms</source>
        <translation>consensus doit valoir au moins 1,2 fois le token&#xa0;: %1 ms</translation>
    </message>
    <message>
        <source>the nodes would give up an agreement before it can be reached</source>
        <translation>les nœuds abandonneraient un accord avant de pouvoir l’atteindre</translation>
    </message>
    <message>
        <source>this node has no nodeid above 0</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>ce nœud n’a pas de nodeid supérieur à 0</translation>
    </message>
    <message>
        <source>this node has no address (ring0_addr)</source>
        <translation>ce nœud n’a pas d’adresse (ring0_addr)</translation>
    </message>
    <message>
        <source>this node has other links than the first one: %1 instead of %2</source>
        <translation>ce nœud a d’autres liens que le premier&#xa0;: %1 au lieu de %2</translation>
    </message>
    <message>
        <source>with several links each node needs a name</source>
        <translation>avec plusieurs liens, chaque nœud doit avoir un nom</translation>
    </message>
    <message>
        <source>“%1” stands in another place already</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>«&#xa0;%1&#xa0;» figure déjà ailleurs</translation>
    </message>
    <message>
        <source>each node and each link has its own</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>chaque nœud et chaque lien a le sien</translation>
    </message>
    <message>
        <source>a running corosync turns the device off, and nobody notices before a node is lost; the next start fails</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>un corosync en marche désactive l’équipement de quorum, et personne ne le remarque avant la perte d’un nœud&#xa0;; le prochain démarrage échoue</translation>
    </message>
    <message>
        <source>the device needs its number of votes here</source>
        <translation>l’équipement de quorum doit indiquer ici son nombre de votes</translation>
    </message>
    <message>
        <source>beside expected_votes, or nodes with several votes, corosync does not start without</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>avec expected_votes, ou des nœuds à plusieurs votes, corosync ne démarre pas sans cela</translation>
    </message>
    <message>
        <source>no host of the quorum server stands in net</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>net n’indique aucun serveur de quorum (host)</translation>
    </message>
    <message>
        <source>the provider corosync_votequorum is missing in quorum</source>
        <translation>le provider corosync_votequorum manque dans quorum</translation>
    </message>
    <message>
        <source>nobody counts votes then: after a cut both sides go on</source>
        <translation>personne ne compte alors les votes&#xa0;: après une coupure, les deux côtés continuent</translation>
    </message>
    <message>
        <source>two nodes without a third vote</source>
        <translation>deux nœuds sans troisième vote</translation>
    </message>
    <message>
        <source>when one of them fails, the other one has no quorum and stops, too: a quorum server gives the third vote</source>
        <translation>si l’un tombe, l’autre n’a plus le quorum et s’arrête aussi&#xa0;: un serveur de quorum donne le troisième vote</translation>
    </message>
    <message>
        <source>config_version has to be above %1</source>
        <translation>config_version doit être supérieur à %1</translation>
    </message>
    <message>
        <source>a node that was away keeps its own file otherwise, and nobody sees which one is newer</source>
        <translation>sinon un nœud qui était absent garde son propre fichier, et personne ne voit lequel est le plus récent</translation>
    </message>
    <message>
        <source>the address of a link that runs cannot be changed from %1 to %2</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>l’adresse d’un lien en service ne peut pas passer de %1 à %2</translation>
    </message>
    <message>
        <source>corosync refuses the reload: take the link away in one version, and add it with its new address in the next one</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>corosync refuse la relecture&#xa0;: retirez le lien dans une version et ajoutez-le avec sa nouvelle adresse dans la suivante</translation>
    </message>
    <message>
        <source>%1 counts from the next start of corosync</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>%1 ne compte qu’au prochain démarrage de corosync</translation>
    </message>
    <message>
        <source>a running one takes it from no reload: restart one node after the other, each while the other has quorum</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>une relecture ne suffit pas&#xa0;: redémarrez un nœud après l’autre, chacun pendant que l’autre a le quorum</translation>
    </message>
    <message>
        <source>needs a restart of corosync on each node</source>
        <translation>exige un redémarrage de corosync sur chaque nœud</translation>
    </message>
    <message>
        <source>“%1” is not the login and address of a BMC.</source>
        <translation>«&#xa0;%1&#xa0;» n’est pas le compte et l’adresse d’une carte IPMI.</translation>
    </message>
    <message>
        <source>%1: the password of its BMC is not in the keychain; give it to the window</source>
        <translation>%1&#xa0;: le mot de passe de sa carte IPMI n’est pas dans le trousseau&#xa0;; donnez-le à la fenêtre</translation>
    </message>
    <message>
        <source>corosync.conf of %1 is broken: corosync runs on, and its next start fails</source>
        <translation>corosync.conf de %1 est invalide&#xa0;: corosync continue, et son prochain démarrage échouera</translation>
    </message>
    <message>
        <source>%1 runs version %2 of corosync.conf, and its file is version %3</source>
        <translation>%1 utilise la version %2 de corosync.conf, et son fichier est en version %3</translation>
    </message>
    <message>
        <source>%1 does not reach the BMC of %2: %3</source>
        <translation>%1 n’atteint pas la carte IPMI de %2&#xa0;: %3</translation>
    </message>
    <message>
        <source>%3 differs between %1 and %2</source>
        <translation>%3 diffère entre %1 et %2</translation>
    </message>
    <message>
        <source>the versions of the members</source>
        <translation>les versions des membres</translation>
    </message>
    <message>
        <source>%2 of %1 cannot be read</source>
        <translation>%2 de %1 ne peut pas être lu</translation>
    </message>
    <message>
        <source>Down for a while: %1</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>Coupure passagère&#xa0;: %1</translation>
    </message>
    <message>
        <source>restart on %1, where it ran before</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>redémarrage sur %1, où elle a déjà tourné</translation>
    </message>
    <message>
        <source>%1 has memory for all that %2 uses</source>
        <translation>%1 a assez de mémoire pour tout ce qu’utilise %2</translation>
    </message>
    <message>
        <source>Pacemaker manages %1 already</source>
        <translation>Pacemaker gère déjà %1</translation>
    </message>
    <message>
        <source>Pacemaker leaves %1 alone already</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>Pacemaker ne gère déjà plus %1</translation>
    </message>
    <message>
        <source>Until it is managed again, %1 starts nowhere when its node dies</source>
        <translation>Tant qu’elle n’est plus gérée, %1 ne démarre nulle part si son nœud tombe</translation>
    </message>
    <message>
        <source>Let Pacemaker manage %1 again</source>
        <translation>Faire de nouveau gérer %1 par Pacemaker</translation>
    </message>
    <message>
        <source>Let Pacemaker leave %1 alone</source>
        <translation>Dire à Pacemaker de ne plus gérer %1</translation>
    </message>
    <message>
        <source>Leave %1 unmanaged</source>
        <translation>Ne plus gérer %1</translation>
    </message>
    <message>
        <source>Manage %1 again</source>
        <translation>Gérer %1 de nouveau</translation>
    </message>
    <message>
        <source>It resets itself at about %1, unless it sees %2 or the third vote before</source>
        <translation>Il redémarre de lui-même vers %1, sauf s’il revoit %2 ou le troisième vote avant</translation>
    </message>
    <message>
        <source>%1 is not seen in the cluster yet</source>
        <translation>%1 n’est pas encore vu dans le cluster</translation>
    </message>
    <message>
        <source>%1 is still seen in the cluster</source>
        <translation>%1 est encore vu dans le cluster</translation>
    </message>
    <message>
        <source>Pacemaker runs on %1 already</source>
        <translation>Pacemaker tourne déjà sur %1</translation>
    </message>
    <message>
        <source>Moved to the other node, some with an outage: %1</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>Déplacées vers l’autre nœud, certaines avec une coupure&#xa0;: %1</translation>
    </message>
    <message>
        <source>Start corosync and Pacemaker on %1</source>
        <translation>Démarrer corosync et Pacemaker sur %1</translation>
    </message>
    <message>
        <source>Stop Pacemaker and corosync on %1</source>
        <translation>Arrêter Pacemaker et corosync sur %1</translation>
    </message>
    <message>
        <source>HA could not start it on %1: %2</source>
        <translation>La HA ne pourrait pas la démarrer sur %1&#xa0;: %2</translation>
    </message>
    <message>
        <source>%1 is under HA already</source>
        <translation>%1 est déjà sous HA</translation>
    </message>
    <message>
        <source>It goes on running; when its node dies, nothing starts it elsewhere</source>
        <translation>Elle continue de tourner&#xa0;; si son nœud tombe, rien ne la démarre ailleurs</translation>
    </message>
    <message>
        <source>Put %1 under HA</source>
        <translation>Mettre %1 sous HA</translation>
    </message>
    <message>
        <source>Take %1 out of HA</source>
        <translation>Sortir %1 de la HA</translation>
    </message>
    <message>
        <source>Disarm the HA of the cluster</source>
        <translation>Désarmer la HA du cluster</translation>
    </message>
    <message>
        <source>Arm the HA of the cluster</source>
        <translation>Réarmer la HA du cluster</translation>
    </message>
    <message>
        <source>HA is armed</source>
        <translation>La HA est armée</translation>
    </message>
    <message>
        <source>No node resets itself then, and no guest is started elsewhere, until HA is armed again. Proxmox VE before pve-ha-manager 5.1.3 refuses it</source>
        <translation>Aucun nœud ne redémarre alors de lui-même, et aucune VM n’est démarrée ailleurs, jusqu’à ce que la HA soit réarmée. Proxmox VE avant pve-ha-manager 5.1.3 le refuse</translation>
    </message>
    <message>
        <source>Let the HA manager watch over the cluster again</source>
        <translation>Faire de nouveau veiller le gestionnaire HA sur le cluster</translation>
    </message>
    <message>
        <source>Let the HA manager stand still</source>
        <translation>Mettre le gestionnaire HA au repos</translation>
    </message>
    <message>
        <source>no node tells whether HA is armed</source>
        <translation>aucun nœud ne dit si la HA est armée</translation>
    </message>
    <message>
        <source>HA is disarmed and moves nothing: arm the HA of the cluster first</source>
        <translation>La HA est désarmée et ne déplace rien&#xa0;: réarmez d’abord la HA du cluster</translation>
    </message>
    <message>
        <source>No command keeps %1 away from a node</source>
        <translation>Aucune commande n’écarte %1 d’un nœud</translation>
    </message>
    <message>
        <source>%1 moves at once if Pacemaker would rather run it on the other node</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>%1 se déplace aussitôt si Pacemaker préfère l’autre nœud pour elle</translation>
    </message>
    <message>
        <source>Take away the rules that keep %1 off a node</source>
        <translation>Retirer les règles qui écartent %1 d’un nœud</translation>
    </message>
    <message>
        <source>Let Pacemaker watch what runs on %1 again</source>
        <translation>Faire de nouveau surveiller par Pacemaker ce qui tourne sur %1</translation>
    </message>
    <message>
        <source>No resource is watched then, no node fenced and nothing started elsewhere, until HA is armed again</source>
        <translation>Jusqu’à ce que la HA soit réarmée, aucune ressource n’est surveillée, aucun nœud n’est fencé et rien ne démarre ailleurs</translation>
    </message>
    <message>
        <source>End the maintenance mode of Pacemaker</source>
        <translation>Sortir Pacemaker du mode maintenance</translation>
    </message>
    <message>
        <source>Put Pacemaker into maintenance mode</source>
        <translation>Mettre Pacemaker en mode maintenance</translation>
    </message>
    <message>
        <source>Let %1 run on each node again</source>
        <translation>Autoriser de nouveau %1 sur chaque nœud</translation>
    </message>
    <message>
        <source>ACTION of the HA service: enable, disable, relocate, restart, freeze, thaw, or recover, out of failed. ACTION of a guest that is not under HA: start, shutdown, stop, reset. On Proxmox VE 4 to 9 add puts a guest under HA, and remove takes it out; under Pacemaker clear takes away what bans it from a node.</source>
        <translation>ACTION sur le service HA&#xa0;: enable, disable, relocate, restart, freeze, thaw, ou recover, pour sortir de failed. ACTION sur une VM hors HA&#xa0;: start, shutdown, stop, reset. Sous Proxmox VE 4 à 9, add met une VM sous HA, et remove l’en sort&#xa0;; sous Pacemaker, clear retire ce qui l’écarte d’un nœud.</translation>
    </message>
    <message>
        <source>Pacemaker is in maintenance mode: no guest is watched or started elsewhere, and no node fenced, until HA is armed again</source>
        <translation>Pacemaker est en mode maintenance&#xa0;: jusqu’à ce que la HA soit réarmée, aucune VM n’est surveillée ni démarrée ailleurs, et aucun nœud n’est fencé</translation>
    </message>
    <message>
        <source>What runs on %1 is not watched, and nothing starts there, until somebody ends its maintenance</source>
        <translation>Ce qui tourne sur %1 n’est pas surveillé, et rien n’y démarre, jusqu’à ce que quelqu’un mette fin à sa maintenance</translation>
    </message>
    <message>
        <source>Pacemaker fences %1 at once</source>
        <translation>Pacemaker fence %1 aussitôt</translation>
    </message>
    <message>
        <source>Its BMC says that it is off: %1 notices at about %2 and tries to fence it</source>
        <translation>Sa carte IPMI le dit éteint&#xa0;: %1 le constate vers %2 et tente de le fencer</translation>
    </message>
    <message>
        <source>%1 fails: %2</source>
        <translation>%1 en panne&#xa0;: %2</translation>
    </message>
    <message>
        <source>oldest proof: %1 ago</source>
        <translation>constat le plus ancien&#xa0;: il y a %1</translation>
    </message>
    <message>
        <source>oldest proof: %1 ago; switches are not looked at</source>
        <translation>constat le plus ancien&#xa0;: il y a %1&#xa0;; commutateurs non examinés</translation>
    </message>
    <message>
        <source>oldest proof: %1 ago; power supplies are not looked at</source>
        <translation>constat le plus ancien&#xa0;: il y a %1&#xa0;; alimentations non examinées</translation>
    </message>
    <message>
        <source>Next failure with this file, “%1”: %2. Today: %3</source>
        <translation>Prochaine panne avec ce fichier, «&#xa0;%1&#xa0;»&#xa0;: %2. Aujourd’hui&#xa0;: %3</translation>
    </message>
    <message>
        <source>cluster.conf has no &lt;rm&gt;, and without one rgmanager does not start: put a guest under HA first</source>
        <translation>cluster.conf n’a pas de &lt;rm&gt;, et sans lui rgmanager ne démarre pas&#xa0;: mettre d’abord une VM en HA</translation>
    </message>
    <message>
        <source>Not known whether guest %1 is paused</source>
        <translation>VM %1&#xa0;: on ne sait pas si elle est en pause</translation>
    </message>
    <message>
        <source>pvestatd on %1 is silent, as it is while a storage does not answer</source>
        <translation>pvestatd ne dit plus rien sur %1, comme lorsqu’un stockage ne répond pas</translation>
    </message>
    <message numerus="yes">
        <source>Not known whether %n guest(s) are paused</source>
        <translation>
            <numerusform>On ne sait pas si %n VM est en pause</numerusform>
            <numerusform>On ne sait pas si %n VM sont en pause</numerusform>
        </translation>
    </message>
    <message>
        <source>storage.cfg does not give the storage %1 of %2 to %3 (nodes, disable): qm refuses the move</source>
        <translation>storage.cfg n’accorde pas à %3 le stockage %1 de %2 (nodes, disable)&#xa0;: qm refuse la migration</translation>
    </message>
    <message>
        <source>Down until the cluster is started again: %1</source>
        <translation>Arrêt jusqu’au redémarrage du cluster&#xa0;: %1</translation>
    </message>
    <message>
        <source>No guest that runs is touched; HA guests that are down start again</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>Aucune VM en marche n’est touchée&#xa0;; les VM en HA arrêtées redémarrent</translation>
    </message>
    <message>
        <source>not known: whether it was done, as all looked the same before</source>
        <translation>inconnu&#xa0;: rien ne montre si cela a été fait, car tout avait déjà cet aspect avant</translation>
    </message>
    <message>
        <source>When the cluster starts, rgmanager starts every HA guest, also one that was disabled before, unless cluster.conf has autostart=&quot;0&quot; for it</source>
        <translation>Au démarrage du cluster, rgmanager démarre toutes les VM en HA, même celles qui étaient désactivées, sauf si cluster.conf a autostart=&quot;0&quot; pour elles</translation>
    </message>
    <message numerus="yes">
        <source>%n guest(s) are disabled, and start all the same when the cluster does: %1. To keep them off, set autostart=&quot;0&quot; for them in cluster.conf before</source>
        <translation>
            <numerusform>%n VM est désactivée et démarrera quand même avec le cluster&#xa0;: %1. Pour la garder arrêtée, mettre avant autostart=&quot;0&quot; pour elle dans cluster.conf</numerusform>
            <numerusform>%n VM sont désactivées et démarreront quand même avec le cluster&#xa0;: %1. Pour les garder arrêtées, mettre avant autostart=&quot;0&quot; pour elles dans cluster.conf</numerusform>
        </translation>
    </message>
    <message>
        <source>Down until its service is enabled again, or the cluster starts anew: %1</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>Arrêt jusqu’à ce que son service soit réactivé, ou que le cluster redémarre&#xa0;: %1</translation>
    </message>
    <message>
        <source>needs a start of qdiskd on each node</source>
        <translation>demande de démarrer qdiskd sur chaque nœud</translation>
    </message>
    <message>
        <source>quorum is counted from it; here it comes out the same</source>
        <translation>le quorum en dépend&#xa0;; ici, il reste le même</translation>
    </message>
    <message>
        <source>“%1” has no cipher: since Proxmox VE 3.3 its agent then asks for suite 0</source>
        <translation>«&#xa0;%1&#xa0;» n’a pas de cipher&#xa0;: depuis Proxmox VE 3.3, son agent demande alors la suite 0</translation>
    </message>
    <message>
        <source>that one needs no password, so many BMCs have closed it: there the fence fails, and the guests stay down</source>
        <translation>celle-ci se passe de mot de passe, aussi bien des cartes IPMI la refusent&#xa0;: là, le fencing échoue et les VM restent arrêtées</translation>
    </message>
    <message>
        <source>No guest stops, but those with a disk on %1 may be slower meanwhile</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>Aucune VM ne s’arrête, mais celles qui ont un disque sur %1 peuvent être plus lentes pendant ce temps</translation>
    </message>
    <message>
        <source>Repair %1: keep %2&apos;s copy, overwrite %3&apos;s</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>Réparer %1&#xa0;: garder la copie de %2, écraser celle de %3</translation>
    </message>
    <message>
        <source>The signature of %1&apos;s host key cannot be checked. The system of this computer may forbid old signatures: run update-crypto-policies --set DEFAULT:SHA1</source>
        <translation>La signature de la clé d’hôte de %1 ne peut pas être vérifiée. Le système de cet ordinateur interdit peut-être les anciennes signatures&#xa0;: lancez update-crypto-policies --set DEFAULT:SHA1</translation>
    </message>
    <message>
        <source>The signature of %1&apos;s host key is wrong: somebody may be in between</source>
        <translation>La signature de la clé d’hôte de %1 est fausse&#xa0;: quelqu’un est peut-être entre les deux</translation>
    </message>
    <message>
        <source>it should run: it starts with its node</source>
        <translation>elle devrait tourner&#xa0;: elle démarre avec son nœud</translation>
    </message>
    <message>
        <source>Set the resync rate of %1 to %2</source>
        <translation>Régler le débit de resynchronisation de %1 à %2</translation>
    </message>
    <message>
        <source>Return to the configured resync rate of %1</source>
        <translation>Revenir au débit de resynchronisation configuré de %1</translation>
    </message>
    <message>
        <source>needs corosync-qdevice to be started anew on each node</source>
        <translation>exige que corosync-qdevice soit relancé sur chaque nœud</translation>
    </message>
    <message>
        <source>an address is missing</source>
        <translation>il manque une adresse</translation>
    </message>
    <message>
        <source>“%1” is no address</source>
        <translation>«&#xa0;%1&#xa0;» n’est pas une adresse</translation>
    </message>
    <message>
        <source>each node of the nodelist needs its address</source>
        <translation>il faut une adresse pour chaque nœud de nodelist</translation>
    </message>
    <message>
        <source>%1 has no address (ring0_addr) yet</source>
        <translation>%1 n’a pas encore d’adresse (ring0_addr)</translation>
    </message>
    <message>
        <source>there is a second link already</source>
        <translation>il y a déjà un second lien</translation>
    </message>
    <message>
        <source>the transport %1 has one link only, and that of a running cluster cannot be changed: both nodes have to be stopped for it</source>
        <translation>le transport %1 n’a qu’un lien, et celui d’un cluster en marche ne se change pas&#xa0;: il faut arrêter les deux nœuds pour cela</translation>
    </message>
    <message>
        <source>see the nodes ping each other at %1, over a cable and a switch that the first link does not use</source>
        <translation>voir les nœuds se répondre par ping à %1, par un câble et un switch que le premier lien n’emprunte pas</translation>
    </message>
    <message>
        <source>see both links connected on each node, with corosync-cfgtool -s</source>
        <translation>voir les deux liens connectés sur chaque nœud, par corosync-cfgtool -s</translation>
    </message>
    <message>
        <source>the nodes have no other link: add one first</source>
        <translation>les nœuds n’ont pas d’autre lien&#xa0;: ajoutez-en un d’abord</translation>
    </message>
    <message>
        <source>see the other link connected on each node, with corosync-cfgtool -s: it carries the cluster alone from then on</source>
        <translation>voir l’autre lien connecté sur chaque nœud, par corosync-cfgtool -s&#xa0;: il porte ensuite le cluster à lui seul</translation>
    </message>
    <message>
        <source>add the link again with its new addresses, as a version of its own</source>
        <translation>remettre le lien avec ses nouvelles adresses, dans une version à part</translation>
    </message>
    <message>
        <source>Proxmox VE adds the quorum server itself, but not beside two_node: take that line away and activate the file first</source>
        <translation>Proxmox VE ajoute lui-même le serveur de quorum, mais pas à côté de two_node&#xa0;: retirez d’abord cette ligne et activez le fichier</translation>
    </message>
    <message>
        <source>Proxmox VE adds the quorum server itself, with its certificates: install corosync-qnetd on %1 and corosync-qdevice on both nodes, disarm the HA, and run “pvecm qdevice setup %1” on one node</source>
        <translation>Proxmox VE ajoute lui-même le serveur de quorum, avec ses certificats&#xa0;: installez corosync-qnetd sur %1 et corosync-qdevice sur les deux nœuds, désarmez la HA, puis lancez «&#xa0;pvecm qdevice setup %1&#xa0;» sur un nœud</translation>
    </message>
    <message>
        <source>the section quorum is missing</source>
        <translation>il manque la section quorum</translation>
    </message>
    <message>
        <source>install corosync-qnetd on %1 and corosync-qdevice on both nodes, which have to reach its TCP port 5403</source>
        <translation>installer corosync-qnetd sur %1, et corosync-qdevice sur les deux nœuds, qui doivent joindre son port TCP 5403</translation>
    </message>
    <message>
        <source>see on %1, with corosync-qnetd-tool -l, that it serves no other cluster called %2: one of them would lose its vote</source>
        <translation>vérifier sur %1, par corosync-qnetd-tool -l, qu’il ne sert aucun autre cluster nommé %2&#xa0;: l’un des deux perdrait son vote</translation>
    </message>
    <message>
        <source>make the certificates, as root on one node: corosync-qdevice-net-certutil -Q -n %1 %2 %3</source>
        <translation>créer les certificats, en root sur un nœud&#xa0;: corosync-qdevice-net-certutil -Q -n %1 %2 %3</translation>
    </message>
    <message>
        <source>see both nodes online: from the activation on 2 of 3 votes are needed, and the quorum server gives none yet</source>
        <translation>voir les deux nœuds en ligne&#xa0;: dès l’activation, il faut 2 votes sur 3, et le serveur de quorum n’en donne pas encore</translation>
    </message>
    <message>
        <source>start its daemon on both nodes: systemctl enable --now corosync-qdevice</source>
        <translation>démarrer son démon sur les deux nœuds&#xa0;: systemctl enable --now corosync-qdevice</translation>
    </message>
    <message>
        <source>see 3 votes of 3 on both nodes, with corosync-quorumtool -s</source>
        <translation>voir 3 votes sur 3 sur les deux nœuds, par corosync-quorumtool -s</translation>
    </message>
    <message>
        <source>there is a quorum server already</source>
        <translation>il y a déjà un serveur de quorum</translation>
    </message>
    <message>
        <source>the quorum server knows a cluster by its cluster_name: totem has none</source>
        <translation>le serveur de quorum reconnaît un cluster à son cluster_name&#xa0;: totem n’en a pas</translation>
    </message>
    <message>
        <source>there is no quorum server</source>
        <translation>il n’y a pas de serveur de quorum</translation>
    </message>
    <message>
        <source>Proxmox VE takes the quorum server away itself, with its certificates: disarm the HA, and run “pvecm qdevice remove” on one node. No node may fail from then on</source>
        <translation>Proxmox VE retire lui-même le serveur de quorum, avec ses certificats&#xa0;: désarmez la HA, puis lancez «&#xa0;pvecm qdevice remove&#xa0;» sur un nœud. Aucun nœud ne peut plus tomber ensuite</translation>
    </message>
    <message>
        <source>give the fence device of one node a delay (pcmk_delay_base): after a cut both fence each other otherwise</source>
        <translation>donner un délai à l’équipement de fencing d’un des nœuds (pcmk_delay_base)&#xa0;: sinon, après une coupure, les deux se fencent l’un l’autre</translation>
    </message>
    <message>
        <source>see both nodes online, with corosync-quorumtool -s</source>
        <translation>voir les deux nœuds en ligne, par corosync-quorumtool -s</translation>
    </message>
    <message>
        <source>stop its daemon on both nodes: systemctl disable --now corosync-qdevice</source>
        <translation>arrêter son démon sur les deux nœuds&#xa0;: systemctl disable --now corosync-qdevice</translation>
    </message>
    <message>
        <source>see the flag 2Node on both nodes, with corosync-quorumtool -s</source>
        <translation>voir l’indicateur 2Node sur les deux nœuds, par corosync-quorumtool -s</translation>
    </message>
    <message>
        <source>stop corosync-qdevice on both nodes, then start it on both: one after the other, the first would get no vote</source>
        <translation>arrêter corosync-qdevice sur les deux nœuds, puis le démarrer sur les deux&#xa0;: l’un après l’autre, le premier n’aurait pas de vote</translation>
    </message>
    <message>
        <source>the token is %1 ms already</source>
        <translation>le token est déjà de %1 ms</translation>
    </message>
    <message>
        <source>with a token above 20 s the nodes of Proxmox VE may reset themselves before one of them counts as lost: they wait a minute only</source>
        <translation>avec un token de plus de 20 s, les nœuds de Proxmox VE peuvent redémarrer d’eux-mêmes avant que l’un d’eux soit compté comme perdu&#xa0;: ils n’attendent qu’une minute</translation>
    </message>
    <message>
        <source>see %1 on each node, with corosync-cmapctl runtime.config.totem.token: a node that fails counts as lost only after that time</source>
        <translation>voir %1 sur chaque nœud, par corosync-cmapctl runtime.config.totem.token&#xa0;: un nœud en panne n’est compté comme perdu qu’après ce temps</translation>
    </message>
    <message>
        <source>%1 was never down</source>
        <translation>%1 n’a jamais été arrêtée</translation>
    </message>
    <message>
        <source>%1 did not answer this computer for %2</source>
        <translation>%1 n’a pas répondu à ce poste pendant %2</translation>
    </message>
    <message>
        <source>%1 has not answered this computer for %2</source>
        <translation>%1 ne répond plus à ce poste depuis %2</translation>
    </message>
    <message>
        <source>goes on</source>
        <translation>continue</translation>
    </message>
    <message>
        <source>%1 (foretold: %2)</source>
        <translation>%1 (prévu&#xa0;: %2)</translation>
    </message>
    <message>
        <source>no guest was down</source>
        <translation>aucune VM n’a été arrêtée</translation>
    </message>
    <message>
        <source>%1 is not whole and connected on both nodes: no time for a test</source>
        <translation>%1 n’est pas synchronisée et connectée sur les deux nœuds&#xa0;: ce n’est pas le moment d’un test</translation>
    </message>
    <message>
        <source>It is not foretold that the cluster survives this: %1</source>
        <translation>Il n’est pas prévu que le cluster y survive&#xa0;: %1</translation>
    </message>
    <message>
        <source>The BMC of %1 does not answer: nobody could switch it on again</source>
        <translation>La carte IPMI de %1 ne répond pas&#xa0;: personne ne pourrait le rallumer</translation>
    </message>
    <message>
        <source>Test the failover: cut the power of %1</source>
        <translation>Tester la bascule&#xa0;: couper l’alimentation de %1</translation>
    </message>
    <message>
        <source>Find the guests of %1 in its network, and call them from here</source>
        <translation>Trouver les VM de %1 dans son réseau, et les appeler d’ici</translation>
    </message>
    <message>
        <source>The BMC of %1 does not say on: nothing was changed</source>
        <translation>La carte IPMI de %1 ne dit pas «&#xa0;allumé&#xa0;»&#xa0;: rien n’a été changé</translation>
    </message>
    <message>
        <source>Check all of it once more, and cut the power of %1</source>
        <translation>Tout vérifier encore une fois, et couper l’alimentation de %1</translation>
    </message>
    <message>
        <source>See %1 fence %2 and start its HA guests</source>
        <translation>Voir %1 fencer %2 et démarrer ses VM en HA</translation>
    </message>
    <message>
        <source>Switch %1 on again by its BMC, unless its fencing did</source>
        <translation>Rallumer %1 par sa carte IPMI, sauf si son fencing l’a fait</translation>
    </message>
    <message>
        <source>%1 is not yet in a cluster with quorum</source>
        <translation>%1 n’est pas encore dans un cluster qui a le quorum</translation>
    </message>
    <message>
        <source>See rgmanager run on %1 and %2</source>
        <translation>Voir rgmanager tourner sur %1 et %2</translation>
    </message>
    <message>
        <source>%1 is at least %2 behind, and does not answer</source>
        <translation>%1 a au moins %2 de retard et ne répond pas</translation>
    </message>
    <message>
        <source>Down until its node is up again: %1</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>Arrêt jusqu’au redémarrage de son nœud&#xa0;: %1</translation>
    </message>
    <message>
        <source>Split brain of %1: each node went on alone, and they will not reconnect by themselves</source>
        <translation>Split-brain de %1&#xa0;: chaque nœud a continué de son côté, et ils ne se reconnecteront pas seuls</translation>
    </message>
    <message>
        <source>storage.cfg does not give %1 to %2</source>
        <translation>storage.cfg n’accorde pas %1 à %2</translation>
    </message>
    <message>
        <source>only the transport knet has a second link</source>
        <translation>seul le transport knet a un second lien</translation>
    </message>
    <message>
        <source>a quorum server knows a cluster by its name, and totem has no cluster_name</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>un serveur de quorum connaît un cluster par son nom, et totem n’a pas de cluster_name</translation>
    </message>
    <message>
        <source>The guest of %1 was started while %2 was written back to it: its disk is a mixture of both. Stop it, then finish the repair</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>La VM de %1 a été démarrée pendant que %2 y était réécrit&#xa0;: son disque est un mélange des deux. L’arrêter, puis terminer la réparation</translation>
    </message>
    <message>
        <source>Guest %1 runs on %2, which is a mixture of two copies: it was being written back from %3. Stop the guest first</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>La VM %1 tourne sur %2, qui est un mélange de deux copies&#xa0;: %3 y était en cours de réécriture. Arrêter d’abord la VM</translation>
    </message>
    <message>
        <source>%3 does not run on %1</source>
        <translation>%3 ne tourne pas sur %1</translation>
    </message>
    <message>
        <source>no node tells whether %1 runs on %2</source>
        <translation>aucun nœud ne dit si %1 tourne sur %2</translation>
    </message>
    <message>
        <source>%1 runs on %2</source>
        <translation>%1 tourne sur %2</translation>
    </message>
    <message>
        <source>%1 is not connected: without %2, %5 would start %3 elsewhere with %4</source>
        <translation>%1 n’est pas connectée&#xa0;: sans %2, %5 démarrerait %3 ailleurs avec %4</translation>
    </message>
    <message>
        <source>%1 is not seen running on %2</source>
        <translation>%1 n’est pas vu en marche sur %2</translation>
    </message>
    <message>
        <source>HA moves it, and has no cancel</source>
        <translation>la HA la mène, et ne sait pas annuler</translation>
    </message>
    <message>
        <source>Once started, it cannot be cancelled: %3 has no cancel. It ends on %1, or the guest stays on %2 when qm gives up</source>
        <translation>Une fois lancée, elle ne s’annule plus&#xa0;: %3 ne sait pas annuler. Elle finit sur %1, ou la VM reste sur %2 si qm abandonne</translation>
    </message>
    <message>
        <source>Not known: whether %2 runs %1, which is an HA guest</source>
        <translation>Inconnu&#xa0;: si %2 exécute %1, qui est une VM en HA</translation>
    </message>
    <message>
        <source>%4 has %1 as %2: it migrates only what it has started on %3</source>
        <translation>Pour %4, %1 est %2&#xa0;: il ne migre que ce qu’il a démarré sur %3</translation>
    </message>
    <message>
        <source>No file of this cluster names a BMC. To see and switch the power of its nodes, write login@address into the line BMC.</source>
        <translation>Aucun fichier de ce cluster ne nomme de carte IPMI. Pour voir et commander l’alimentation de ses nœuds, indiquez compte@adresse dans la ligne «&#xa0;Carte IPMI&#xa0;».</translation>
    </message>
    <message>
        <source>nothing, since %1 wrote nothing alone</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>rien, car %1 n’a rien écrit seul</translation>
    </message>
    <message>
        <source>nothing is lost, since neither side wrote anything alone</source>
        <translation>rien n’est perdu, car aucun côté n’a rien écrit seul</translation>
    </message>
    <message>
        <source>nothing is lost, since %1 wrote nothing alone</source>
        <translation>rien n’est perdu, car %1 n’a rien écrit seul</translation>
    </message>
    <message>
        <source>No port could be opened for it on this computer</source>
        <translation>Aucun port n’a pu être ouvert pour cela sur cet ordinateur</translation>
    </message>
    <message>
        <source>The machine did not return its configuration.</source>
        <translation>La machine n’a pas renvoyé sa configuration.</translation>
    </message>
    <message>
        <source>This machine has neither a cluster.conf nor a corosync.conf: it is no node of a cluster.</source>
        <translation>Cette machine n’a ni cluster.conf ni corosync.conf&#xa0;: ce n’est pas un nœud d’un cluster.</translation>
    </message>
    <message>
        <source>The log of %1 has stopped</source>
        <translation>Le journal de %1 n’arrive plus</translation>
    </message>
    <message>
        <source>%1 has failed</source>
        <translation>%1 a échoué</translation>
    </message>
    <message>
        <source>%1 has failed on %2</source>
        <translation>%1 a échoué sur %2</translation>
    </message>
    <message>
        <source>Pacemaker keeps every resource stopped (stop-all-resources=true)</source>
        <translation>Pacemaker garde toutes les ressources arrêtées (stop-all-resources=true)</translation>
    </message>
    <message>
        <source>the cluster goes on over another link: what runs on %1 stays there, out of its users&apos; reach</source>
        <translation>le cluster continue par un autre lien&#xa0;: ce qui tourne sur %1 y reste, hors de portée de ses utilisateurs</translation>
    </message>
    <message>
        <source>Link %1 of the cluster network is cut at %2: the cluster goes on over the others</source>
        <translation>Le lien %1 du réseau du cluster est coupé sur %2&#xa0;: le cluster continue par les autres</translation>
    </message>
    <message>
        <source>The name is missing.</source>
        <translation>Indiquer le nom.</translation>
    </message>
    <message>
        <source>A name cannot have a comma in it.</source>
        <translation>Un nom ne peut pas contenir de virgule.</translation>
    </message>
    <message>
        <source>“%1” is the name of another one.</source>
        <translation>«&#xa0;%1&#xa0;» est déjà le nom d’un autre.</translation>
    </message>
    <message>
        <source>A command that moved %1 left a rule that holds it to a node</source>
        <translation>Une commande qui a déplacé %1 a laissé une règle qui la tient à un nœud</translation>
    </message>
    <message>
        <source>%1 goes back to %2 whenever it can, since a command moved it there</source>
        <translation>%1 retourne sur %2 dès que possible, depuis qu’une commande l’y a déplacée</translation>
    </message>
    <message>
        <source>Pacemaker&apos;s rules cannot be read on %1</source>
        <translation>Les règles de Pacemaker ne sont pas lisibles sur %1</translation>
    </message>
    <message>
        <source>No node of the cluster %1 is connected to corosync-qnetd on %2</source>
        <translation>Aucun nœud du cluster %1 n’est connecté à corosync-qnetd sur %2</translation>
    </message>
    <message>
        <source>corosync-qnetd does not answer on %1</source>
        <translation>corosync-qnetd ne répond pas sur %1</translation>
    </message>
    <message>
        <source>whether the other link between the nodes goes with it</source>
        <translation>si l’autre lien entre les nœuds tombe avec</translation>
    </message>
    <message>
        <source>a name without blanks</source>
        <translation>un nom sans espace</translation>
    </message>
    <message>
        <source>DRBD&apos;s lines of a kernel log</source>
        <translation>des lignes de DRBD dans un journal du noyau</translation>
    </message>
    <message>
        <source>a node that is not described yet</source>
        <translation>un nœud qui n’est pas encore décrit</translation>
    </message>
    <message>
        <source>ACTION is maintenance (emptied, then out of the cluster), end-maintenance, leave, join, stop-rgmanager, start-rgmanager, reboot, shutdown, stop-both (NODE goes down first), cold-start (NODE, which went down last, is switched on first), quorum-alone (pvecm expected 1 on NODE, the others off), test-power-loss (the power of NODE is cut to see the failover, and comes back), test-network-loss (its network is, likewise), or on today&apos;s clusters disarm-ha and arm-ha, for the whole of it.</source>
        <translation>ACTION est maintenance (vidé, puis hors du cluster), end-maintenance, leave, join, stop-rgmanager, start-rgmanager, reboot, shutdown, stop-both (NODE s’éteint en premier), cold-start (NODE, éteint en dernier, est allumé en premier), quorum-alone (pvecm expected 1 sur NODE, les autres éteints), test-power-loss (l’alimentation de NODE est coupée pour voir la bascule, puis revient), test-network-loss (son réseau, de même), ou sur les clusters d’aujourd’hui disarm-ha et arm-ha, pour tout le cluster.</translation>
    </message>
    <message>
        <source>%1 takes down %2, and brings it back by itself after %3, whether anybody reaches it by then or not; so does a boot</source>
        <translation>%1 coupe %2, puis le rétablit de lui-même au bout de %3, que quelqu’un l’atteigne encore ou non&#xa0;; un démarrage le fait aussi</translation>
    </message>
    <message>
        <source>Test the failover: cut the network of %1</source>
        <translation>Tester la bascule&#xa0;: couper le réseau de %1</translation>
    </message>
    <message>
        <source>%1 does not reach %3 by %2: without that it would not be cut off. Nothing was changed</source>
        <translation>%1 n’atteint pas %3 par %2&#xa0;: couper cette interface ne l’isolerait pas. Rien n’a été modifié</translation>
    </message>
    <message>
        <source>%2 of %1 has no port that leads out. Nothing was changed</source>
        <translation>%2 de %1 n’a aucun port vers l’extérieur. Rien n’a été modifié</translation>
    </message>
    <message>
        <source>On %1 nothing runs that would bring its network back. Nothing was changed</source>
        <translation>Sur %1 rien n’est en marche pour rétablir son réseau. Rien n’a été modifié</translation>
    </message>
    <message>
        <source>%1 could not get ready to lose its network. Nothing was changed</source>
        <translation>%1 n’a pas pu se préparer à perdre son réseau. Rien n’a été modifié</translation>
    </message>
    <message>
        <source>It is not known by which interface %1 reaches the cluster</source>
        <translation>On ne sait pas par quelle interface %1 atteint le cluster</translation>
    </message>
    <message>
        <source>It is not known that %1 loses the quorum disk with its network: both nodes could fence each other</source>
        <translation>Rien n’établit que %1 perd le disque de quorum avec son réseau&#xa0;: les deux nœuds pourraient se fencer l’un l’autre</translation>
    </message>
    <message>
        <source>Start on %1 what brings its network back after %2</source>
        <translation>Démarrer sur %1 ce qui rétablit son réseau au bout de %2</translation>
    </message>
    <message>
        <source>Check all of it once more, and cut the network of %1</source>
        <translation>Tout vérifier encore une fois, puis couper le réseau de %1</translation>
    </message>
    <message>
        <source>%1 was down for %2</source>
        <translation>%1 a été arrêtée pendant %2</translation>
    </message>
    <message>
        <source>%1 is still down after %2</source>
        <translation>%1 est encore arrêtée après %2</translation>
    </message>
    <message>
        <source>by the cluster&apos;s word %1</source>
        <translation>selon le cluster, %1</translation>
    </message>
    <message>
        <source>With its link %2 of %1 would lose IPv6 addresses or routes of its own tables, until the next boot. Nothing was changed</source>
        <translation>Avec son lien, %2 de %1 perdrait des adresses IPv6 ou des routes de tables à part, jusqu’au prochain démarrage. Rien n’a été modifié</translation>
    </message>
    <message>
        <source>%1 has not fenced %2 in the time that was foretold: its guests start nowhere else</source>
        <translation>%1 n’a pas fencé %2 dans le temps prévu&#xa0;: ses VM ne démarrent pas ailleurs</translation>
    </message>
    <message>
        <source>%1 could not be switched on again, do it by hand: %2</source>
        <translation>%1 n’a pas pu être rallumé, faites-le à la main&#xa0;: %2</translation>
    </message>
    <message>
        <source>the network of %1 comes back by itself, but whether it has power is not known: %2</source>
        <translation>le réseau de %1 revient de lui-même, mais on ne sait pas s’il est alimenté&#xa0;: %2</translation>
    </message>
    <message>
        <source>an output: the command printed nothing, or only its line was copied</source>
        <translation>une sortie&#xa0;: la commande n’a rien affiché, ou seule sa ligne a été copiée</translation>
    </message>
    <message>
        <source>a status: corosync-qdevice does not run on this node</source>
        <translation>un état&#xa0;: corosync-qdevice ne tourne pas sur ce nœud</translation>
    </message>
    <message>
        <source>one member a line</source>
        <translation>un seul membre par ligne</translation>
    </message>
    <message>
        <source>Guest %1 is not started again, since %2 is Secondary on %3: make it Primary there or migrate the guest, then start it</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>La VM %1 n’est pas redémarrée, car %2 est Secondary sur %3&#xa0;: passez cette ressource en Primary sur ce nœud ou migrez la VM, puis démarrez-la</translation>
    </message>
    <message>
        <source>The link to %1 was lost. What was ordered goes on there, and is followed again once %1 answers</source>
        <translation>Le lien avec %1 est perdu. Ce qui a été ordonné y continue, et sera suivi de nouveau quand %1 répondra</translation>
    </message>
    <message>
        <source>%1 knows nothing of “%2”: it was not begun there, or %1 has booted since</source>
        <translation>%1 ne sait rien de «&#xa0;%2&#xa0;»&#xa0;: la commande n’y a pas été lancée, ou %1 a redémarré depuis</translation>
    </message>
    <message>
        <source>storage.cfg does not give %1 the storage %2</source>
        <translation>storage.cfg ne donne pas à %1 le stockage %2</translation>
    </message>
    <message>
        <source>nothing is mapped on %1 for its devices: %2</source>
        <translation>rien n’est associé sur %1 à ses périphériques&#xa0;: %2</translation>
    </message>
    <message>
        <source>HA keeps it apart from %1</source>
        <translation>la HA la tient à l’écart de %1</translation>
    </message>
    <message>
        <source>it gives “%1” as the reason</source>
        <translation>la raison donnée est «&#xa0;%1&#xa0;»</translation>
    </message>
    <message>
        <source>it gives no reason</source>
        <translation>sans en donner la raison</translation>
    </message>
    <message>
        <source>it uses devices of %1: %2</source>
        <translation>elle utilise des périphériques de %1&#xa0;: %2</translation>
    </message>
    <message>
        <source>its CD drive holds %1, which is on %2 alone: eject it</source>
        <translation>son lecteur de CD contient %1, qui n’est que sur %2&#xa0;: éjectez-le</translation>
    </message>
    <message>
        <source>its disks on %1 alone are copied, which can take long: %2</source>
        <translation>ses disques qui ne sont que sur %1 sont copiés, ce qui peut être long&#xa0;: %2</translation>
    </message>
    <message>
        <source>HA moves these along: %1</source>
        <translation>la HA déplace aussi&#xa0;: %1</translation>
    </message>
    <message>
        <source>its mapped devices go along, which Proxmox VE calls experimental: %1</source>
        <translation>ses périphériques associés la suivent, ce que Proxmox VE dit expérimental&#xa0;: %1</translation>
    </message>
    <message>
        <source>Proxmox VE does not let %1 go to %2: %3</source>
        <translation>Proxmox VE ne laisse pas %1 aller sur %2&#xa0;: %3</translation>
    </message>
    <message>
        <source>Proxmox VE lets %1 go to %2: %3</source>
        <translation>Proxmox VE laisse %1 aller sur %2&#xa0;: %3</translation>
    </message>
    <message>
        <source>%1 cannot tell beforehand whether %2 may move: the migration itself will show it (%3)</source>
        <translation>%1 ne peut pas dire d’avance si %2 peut être déplacée&#xa0;: la migration elle-même le montrera (%3)</translation>
    </message>
    <message>
        <source>Ask Proxmox VE whether %1 may go to %2</source>
        <translation>Demander à Proxmox VE si %1 peut aller sur %2</translation>
    </message>
    <message>
        <source>%1 stays down while its disks are copied to %2, since they lie on %3 alone: %4</source>
        <translation>%1 reste arrêtée pendant que ses disques sont copiés sur %2, car ils ne sont que sur %3&#xa0;: %4</translation>
    </message>
    <message>
        <source>Shut %1 down, move it to %2 and start it there</source>
        <translation>Arrêter %1, la déplacer sur %2 et l’y démarrer</translation>
    </message>
    <message>
        <source>%1 is a container, which has no reset button: stop it and start it</source>
        <translation>%1 est un conteneur, qui n’a pas de bouton de réinitialisation&#xa0;: arrêtez-le puis démarrez-le</translation>
    </message>
    <message>
        <source>one machine at a time: “%1” stands here for the second time</source>
        <translation>une seule machine à la fois&#xa0;: «&#xa0;%1&#xa0;» figure ici pour la deuxième fois</translation>
    </message>
    <message>
        <source>as foretold, %1</source>
        <translation>comme prévu, %1</translation>
    </message>
    <message>
        <source>not as foretold, %1</source>
        <translation>autrement que prévu, %1</translation>
    </message>
    <message>
        <source>An earlier action was interrupted: %1. Checked now — %2</source>
        <translation>Une action antérieure a été interrompue&#xa0;: %1. Vérifié à l’instant — %2</translation>
    </message>
    <message>
        <source>read by the daemon</source>
        <translation>lue par le démon</translation>
    </message>
    <message>
        <source>no node tells its configuration: this is what was seen before</source>
        <translation>aucun nœud ne donne sa configuration&#xa0;: voici ce qui a été vu auparavant</translation>
    </message>
    <message>
        <source>Not known yet how to reach the BMC of %1: no node has told its configuration</source>
        <translation>On ne sait pas encore comment joindre la carte IPMI de %1&#xa0;: aucun nœud n’a fourni sa configuration</translation>
    </message>
    <message>
        <source>The versions of the configuration cannot be kept or read: %1</source>
        <translation>Les versions de la configuration ne peuvent être ni conservées ni lues&#xa0;: %1</translation>
    </message>
    <message>
        <source>The versions of the configuration are kept by a newer release</source>
        <translation>Les versions de la configuration sont conservées par une version plus récente du programme</translation>
    </message>
    <message>
        <source>The text of this version of the configuration is not kept</source>
        <translation>Le texte de cette version de la configuration n’est pas conservé</translation>
    </message>
    <message>
        <source>should %1 fail now, %2</source>
        <translation>si %1 tombait maintenant&#xa0;: %2</translation>
    </message>
    <message>
        <source>should %1 fail now, %2, because %3</source>
        <translation>si %1 tombait maintenant&#xa0;: %2, car %3</translation>
    </message>
    <message>
        <source>To keep an HA guest off, let Pacemaker stop it first (target-role=Stopped). That lasts until somebody starts it</source>
        <translation>Pour garder une VM en HA arrêtée, la faire d’abord arrêter par Pacemaker (target-role=Stopped). Cela tient jusqu’à ce que quelqu’un la démarre</translation>
    </message>
    <message>
        <source>To keep an HA guest off, let ha-manager stop it first (--state stopped). That lasts until somebody starts it</source>
        <translation>Pour garder une VM en HA arrêtée, la faire d’abord arrêter par ha-manager (--state stopped). Cela tient jusqu’à ce que quelqu’un la démarre</translation>
    </message>
    <message>
        <source>Guest %1 belongs to %2 by its configuration or by %4: on %3 its process is ended, for the guest like a power cut</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>La VM %1 appartient à %2, par sa configuration ou par %4&#xa0;: sur %3, son processus est terminé, pour elle comme une coupure de courant</translation>
    </message>
    <message>
        <source>Guest %1 cannot be disabled: no %2 with quorum answers</source>
        <translation>La VM %1 ne peut pas être désactivée&#xa0;: aucun %2 avec quorum ne répond</translation>
    </message>
    <message>
        <source>Guest %1 is frozen: unfreeze it first (%2)</source>
        <translation>La VM %1 est gelée&#xa0;: la dégeler d’abord (%2)</translation>
    </message>
    <message>
        <source>%1 differ between the copies</source>
        <translation>%1 diffèrent entre les copies</translation>
    </message>
    <message>
        <source>DRBD 9 may forget the differing blocks when it connects again, and copy none. Throw one copy away instead, which is copied whole</source>
        <translation>En se reconnectant, DRBD 9 peut oublier les blocs qui diffèrent et n’en copier aucun. Jeter plutôt une copie, qui est alors recopiée en entier</translation>
    </message>
    <message>
        <source>Pacemaker decides which side is Primary (%1): move what runs on it, or leave %1 unmanaged first</source>
        <translation>Pacemaker décide quel côté est Primary (%1)&#xa0;: déplacer ce qui tourne dessus, ou d’abord ne plus faire gérer %1</translation>
    </message>
    <message>
        <source>DRBD 9 makes a side Primary by itself as soon as something writes there, such as a guest that starts (auto-promote)</source>
        <translation>DRBD 9 rend de lui-même un côté Primary dès que quelque chose y écrit, comme une VM qui démarre (auto-promote)</translation>
    </message>
    <message>
        <source>From now on only one copy is current. If its node fails, %2 may restart guest %1 on the old one without a word</source>
        <translation>Désormais une seule copie est à jour. Si son nœud tombe, %2 peut redémarrer sans un mot la VM %1 sur l’ancienne</translation>
    </message>
    <message>
        <source>%1 differ between the copies. DRBD 9 may forget where, once they are connected again: verify them then</source>
        <translation>%1 diffèrent entre les copies. Une fois reconnecté, DRBD 9 peut oublier où&#xa0;: les vérifier alors de nouveau</translation>
    </message>
    <message>
        <source>%1 on %2 is %3, and adjusting would connect it: connect it first, which looks at why</source>
        <translation>%1 sur %2 est %3, et appliquer ses fichiers la connecterait&#xa0;: la connecter d’abord, ce qui en vérifie la raison</translation>
    </message>
    <message>
        <source>All volumes of %1 have this in common: do it to %1</source>
        <translation>Tous les volumes de %1 ont cela en commun&#xa0;: le faire sur %1</translation>
    </message>
    <message>
        <source>%1 has several peers on %2, and the first of them is not the other node of this cluster</source>
        <translation>%1 a plusieurs pairs sur %2, et le premier n’est pas l’autre nœud de ce cluster</translation>
    </message>
    <message>
        <source>Link %1 of the cluster network comes and goes: lost %2 times within %3</source>
        <translation>Le lien %1 du réseau du cluster va et vient&#xa0;: perdu %2 fois en %3</translation>
    </message>
    <message>
        <source>Disks of %1 are on %2 alone and are copied to %3 first, which can take long</source>
        <translation>Des disques de %1 ne sont que sur %2 et sont d’abord copiés sur %3, ce qui peut être long</translation>
    </message>
    <message>
        <source>Disks of %1 are on %2 alone and are copied to %3 first: %4. That can take long, and it can be called back only afterwards</source>
        <translation>Des disques de %1 ne sont que sur %2 et sont d’abord copiés sur %3&#xa0;: %4. Cela peut être long, et la migration ne peut être annulée qu’ensuite</translation>
    </message>
    <message>
        <source>%1 does not tell it yet</source>
        <translation>%1 ne le dit pas encore</translation>
    </message>
    <message>
        <source>%1 (since %2 or earlier)</source>
        <translation>%1 (depuis le %2 ou avant)</translation>
    </message>
    <message>
        <source>%1 (since %2)</source>
        <translation>%1 (depuis le %2)</translation>
    </message>
    <message>
        <source>%1 is a container, and what its move needs is not checked here. To move it all the same, type on %2: pvectl migrate %3 %4 --online</source>
        <translation>%1 est un conteneur, et ce que demande sa migration n’est pas vérifié ici. Pour le migrer quand même, tapez sur %2&#xa0;: pvectl migrate %3 %4 --online</translation>
    </message>
    <message>
        <source>Runs on both nodes, stops on %2 and goes on on %3: %1</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>Tourne sur les deux nœuds, s’arrête sur %2 et continue sur %3&#xa0;: %1</translation>
    </message>
    <message>
        <source>Stopped on %2, and started again at the end with what %3 has: %1</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>Arrêt sur %2, puis redémarrage à la fin avec ce que %3 contient&#xa0;: %1</translation>
    </message>
    <message>
        <source>Stopped on %2, and started again at the end with what was written there: %1</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>Arrêt sur %2, puis redémarrage à la fin avec ce qui y a été écrit&#xa0;: %1</translation>
    </message>
    <message>
        <source>Down until both copies are the same again: %1</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>À l’arrêt jusqu’à ce que les deux copies soient de nouveau identiques&#xa0;: %1</translation>
    </message>
    <message>
        <source>“%1” is no encoding</source>
        <translation>«&#xa0;%1&#xa0;» n’est pas un encodage</translation>
    </message>
    <message>
        <source>a time like %1</source>
        <translation>une durée comme %1</translation>
    </message>
    <message>
        <source>%1 is Primary on %2: first stop what uses it there, or move that to the other node, until it is Secondary</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>%1 est Primary sur %2&#xa0;: arrêtez d’abord ce qui l’y utilise, ou déplacez-le sur l’autre nœud, pour qu’elle passe Secondary</translation>
    </message>
    <message>
        <source>%2 may have a third copy of %1: this repair is for two</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>%2 détient peut-être une troisième copie de %1&#xa0;: cette réparation n’en gère que deux</translation>
    </message>
    <message>
        <source>%1 on %2 may hold what was written there alone: choose a folder of %2 to which it is copied before</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>%1 sur %2 peut contenir des données écrites là seulement&#xa0;: choisissez un dossier de %2 où les copier d’abord</translation>
    </message>
    <message>
        <source>The whole disks below %1 are copied to %2 on %3 before. Nothing is written back</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>Les disques entiers sous %1 sont d’abord copiés dans %2 sur %3. Rien n’est réécrit ensuite</translation>
    </message>
    <message>
        <source>Find the DISK below %1 on %2</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>Trouver le disque (DISK) sous %1 sur %2</translation>
    </message>
    <message>
        <source>%1 does not tell which disk lies below %2</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>%1 n’indique pas quel disque se trouve sous %2</translation>
    </message>
    <message>
        <source>Copy the DISK below %1 to %2</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>Copier le disque (DISK) sous %1 vers %2</translation>
    </message>
    <message>
        <source>copied before: %1</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>copié avant&#xa0;: %1</translation>
    </message>
    <message>
        <source>%2 is in use on %3, and %4 lacks what is written to it. If %1 lies on it, it would start there on old data or not at all</source>
        <translation>%2 est utilisée sur %3, et %4 ne reçoit pas ce qui y est écrit. Si %1 s’y trouve, son démarrage là-bas se ferait sur des données anciennes, ou échouerait</translation>
    </message>
    <message>
        <source>What moves is stopped and started again, unless Pacemaker migrates it live (allow-migrate)</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>Ce qui se déplace est arrêté puis redémarré, sauf si Pacemaker le migre à chaud (allow-migrate)</translation>
    </message>
    <message>
        <source>Connect %1 to %2 again</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>Reconnecter %1 à %2</translation>
    </message>
    <message>
        <source>%1 has no current copy of %2</source>
        <translation>%1 n’a pas de copie à jour de %2</translation>
    </message>
    <message>
        <source>rgmanager says %1</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>rgmanager dit %1</translation>
    </message>
    <message>
        <source>a live migration, or it runs twice</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>migration à chaud, ou bien elle tourne en double</translation>
    </message>
    <message>
        <source>Not computed yet</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>Pas encore calculée</translation>
    </message>
    <message>
        <source>this release does not compute it</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>cette version ne la calcule pas</translation>
    </message>
    <message>
        <source>cluster.conf differs between %1 and %2</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>cluster.conf diffère entre %1 et %2</translation>
    </message>
    <message>
        <source>not replicating while both sides are Primary: they will not join again by themselves</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>plus de réplication alors que les deux côtés sont Primary&#xa0;: ils ne se rejoindront pas d’eux-mêmes</translation>
    </message>
    <message>
        <source>%1 is fencing node id %2</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>%1 fence le nœud n°&#xa0;%2</translation>
    </message>
    <message>
        <source>%1 has no fence victim any more (was node id %2)</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>%1 n’a plus de victime à fencer (c’était le nœud n°&#xa0;%2)</translation>
    </message>
    <message>
        <source>%1: rgmanager says %2</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>%1&#xa0;: rgmanager dit %2</translation>
    </message>
    <message>
        <source>the word “%1”</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>le mot «&#xa0;%1&#xa0;»</translation>
    </message>
    <message>
        <source>this is not UTF-8</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>ce n’est pas de l’UTF-8</translation>
    </message>
    <message>
        <source>The machine did not tell its cluster.conf.</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>La machine n’a pas donné son cluster.conf.</translation>
    </message>
    <message>
        <source>There is no /etc/pve/cluster.conf here: not a node of a Proxmox VE 3 cluster.</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>Il n’y a pas de /etc/pve/cluster.conf ici&#xa0;: ce n’est pas un nœud d’un cluster Proxmox VE 3.</translation>
    </message>
    <message>
        <source>%1 takes none of the ways to log in that are available here</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>%1 n’accepte aucun des moyens d’authentification disponibles ici</translation>
    </message>
    <message>
        <source>%1 refused the login of %2; tried: %3. It takes RSA keys only with old algorithms: allow old algorithms for this machine</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>%1 a refusé l’authentification de %2&#xa0;; essayé&#xa0;: %3. Il n’accepte les clés RSA qu’avec d’anciens algorithmes&#xa0;: autorisez les anciens algorithmes pour cette machine</translation>
    </message>
    <message>
        <source>%1 refused the login of %2; tried: %3</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>%1 a refusé l’authentification de %2&#xa0;; essayé&#xa0;: %3</translation>
    </message>
    <message>
        <source>it starts with its node, but has no process</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>démarre avec son nœud, mais aucun processus</translation>
    </message>
    <message>
        <source>not replicating: %1 written on %2 since, %3 does not answer</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>réplication arrêtée&#xa0;: %1 écrits depuis sur %2, %3 ne répond pas</translation>
    </message>
    <message>
        <source>“config” and a version</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>«&#xa0;config&#xa0;» et une version</translation>
    </message>
    <message>
        <source>Done, and seen to be so.</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>Fait, et vérifié.</translation>
    </message>
    <message>
        <source>a password would leave the console in clear</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>un mot de passe quitterait la console en clair</translation>
    </message>
    <message>
        <source>the token of %1 ms is shorter than the %2 ms that the quorum disk needs: interval %3 s × (tko %4 + master_wait %5 + upgrade_wait %6) and one interval more</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>le token de %1&#xa0;ms est plus court que les %2&#xa0;ms qu’il faut au disque de quorum&#xa0;: interval %3&#xa0;s × (tko %4 + master_wait %5 + upgrade_wait %6), plus un intervalle</translation>
    </message>
    <message>
        <source>qdiskd does not start, or a node is fenced before the disk has decided</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>qdiskd ne démarre pas, ou un nœud est fencé avant que le disque ait tranché</translation>
    </message>
    <message>
        <source>qdiskd takes its default instead</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>qdiskd prend alors sa valeur par défaut</translation>
    </message>
    <message>
        <source>with two_node expected_votes must be 1</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>avec two_node, expected_votes doit valoir 1</translation>
    </message>
    <message>
        <source>otherwise the node that is left waits for a quorum it cannot reach</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>sinon le nœud restant attend un quorum hors d’atteinte</translation>
    </message>
    <message>
        <source>needs a restart of cman on that node</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>demande de redémarrer cman sur ce nœud</translation>
    </message>
    <message>
        <source>the schema does not allow what stands here</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>le schéma n’admet pas ce qui se trouve ici</translation>
    </message>
    <message>
        <source>the schema cannot be used</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>le schéma est inutilisable</translation>
    </message>
    <message>
        <source>this schema has no start</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>ce schéma n’a pas de début</translation>
    </message>
    <message>
        <source>corosync turns the device off, and nobody notices before a node is lost</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>corosync désactive l’équipement, et personne ne le voit avant la perte d’un nœud</translation>
    </message>
    <message>
        <source>%1 runs DRBD 9, for which this program has no actions</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>%1 utilise DRBD 9, pour lequel ce programme n’a pas d’actions</translation>
    </message>
    <message>
        <source>From now on only one copy is current. If its node fails, rgmanager would restart guest %1 on the old one without a word: disable it first (clusvcadm -d)</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>Désormais une seule copie est à jour. Si son nœud tombe, rgmanager redémarrerait sans un mot la VM %1 sur l’ancienne&#xa0;: la désactiver d’abord (clusvcadm -d)</translation>
    </message>
    <message>
        <source>nothing: %1 wrote nothing alone</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>rien&#xa0;: %1 n’a rien écrit seul</translation>
    </message>
    <message>
        <source>neither side wrote anything alone: nothing is lost</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>aucun côté n’a rien écrit seul&#xa0;: rien n’est perdu</translation>
    </message>
    <message>
        <source>%1 wrote nothing alone: nothing is lost</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>%1 n’a rien écrit seul&#xa0;: rien n’est perdu</translation>
    </message>
    <message>
        <source>guests of both sides wrote. Lost with %1: %2. Lost with %3: %4</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>des VM des deux côtés ont écrit. Perdu avec %1&#xa0;: %2. Perdu avec %3&#xa0;: %4</translation>
    </message>
    <message>
        <source>both sides changed, and no guest runs on either: who wrote is not known</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>les deux côtés ont changé, et aucune VM ne tourne ni d’un côté ni de l’autre&#xa0;: on ne sait pas qui a écrit</translation>
    </message>
    <message>
        <source>the guests of %1 run on %2 alone; what %3 wrote is of no guest that runs there now</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>les VM de %1 tournent sur %2 seul&#xa0;; ce que %3 a écrit n’est d’aucune VM qui y tourne maintenant</translation>
    </message>
    <message>
        <source>Guest %1 stops on %2, and starts again at the end with what %3 has</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>La VM %1 s’arrête sur %2, et redémarre à la fin avec ce que %3 contient</translation>
    </message>
    <message>
        <source>Guest %1 cannot be disabled: no rgmanager with quorum answers</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>La VM %1 ne peut pas être désactivée&#xa0;: aucun rgmanager avec quorum ne répond</translation>
    </message>
    <message>
        <source>Guest %1 is frozen: unfreeze it first (clusvcadm -U)</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>La VM %1 est gelée&#xa0;: la dégeler d’abord (clusvcadm -U)</translation>
    </message>
    <message>
        <source>The volumes of %1 cannot be compared: LVM cannot read it on %2</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>Les volumes de %1 ne peuvent pas être comparés&#xa0;: LVM ne peut pas la lire sur %2</translation>
    </message>
    <message>
        <source>Guests wrote to %1 on %2: choose a folder there, on a disk of its own with %3 free, to which these volumes are copied before</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>Des VM ont écrit dans %1 sur %2&#xa0;: y choisir un dossier, sur un autre disque avec %3 libres, où ces volumes sont copiés avant</translation>
    </message>
    <message>
        <source>Lost: up to %1 that were written on %2 alone</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>Perdu&#xa0;: jusqu’à %1 écrits sur %2 seul</translation>
    </message>
    <message>
        <source>Repair the split brain of %1: throw away what %2 has</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>Réparer le split-brain de %1&#xa0;: sacrifier la copie de %2</translation>
    </message>
    <message>
        <source>A guest with its disk on %1 runs on %2, or it is not known: nothing was thrown away</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>Une VM qui a son disque sur %1 tourne sur %2, ou on ne le sait pas&#xa0;: rien n’a été jeté</translation>
    </message>
    <message>
        <source>%1 is still a member by the word of %2</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>%1 est encore membre, d’après %2</translation>
    </message>
    <message>
        <source>%1 has not joined again by the word of %2</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>%1 n’est pas revenu dans le cluster, d’après %2</translation>
    </message>
    <message numerus="yes">
        <source>%n guest(s) of %1 stop at once; those of HA start again elsewhere: %2</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>
            <numerusform>%n VM de %1 s’arrête aussitôt&#xa0;; en HA, elle redémarre ailleurs&#xa0;: %2</numerusform>
            <numerusform>%n VM de %1 s’arrêtent aussitôt&#xa0;; celles en HA redémarrent ailleurs&#xa0;: %2</numerusform>
        </translation>
    </message>
    <message>
        <source>read by cman</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>lue par cman</translation>
    </message>
    <message>
        <source>no node tells its cluster.conf: this is what was seen before</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>aucun nœud ne donne son cluster.conf&#xa0;: voici ce qui a été vu auparavant</translation>
    </message>
    <message>
        <source>The versions of cluster.conf cannot be kept or read: %1</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>Les versions de cluster.conf ne peuvent être ni conservées ni lues&#xa0;: %1</translation>
    </message>
    <message>
        <source>The versions of cluster.conf are kept by a newer release</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>Les versions de cluster.conf sont conservées par une version plus récente du programme</translation>
    </message>
    <message>
        <source>The text of this version of cluster.conf is not kept</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>Le texte de cette version de cluster.conf n’est pas conservé</translation>
    </message>
    <message>
        <source>cluster.conf changed while it was read: try again</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>cluster.conf a changé pendant la lecture&#xa0;: recommencer</translation>
    </message>
    <message>
        <source>milliseconds to agree on the members; at least 1.2 times the token</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>millisecondes pour s’accorder sur les membres&#xa0;; au moins 1,2 fois le token</translation>
    </message>
    <message>
        <source>by the word of %1, %2 is a member since %3</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>d’après %1, %2 est membre depuis %3</translation>
    </message>
    <message>
        <source>by the word of %1, %2 is no member of the cluster</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>d’après %1, %2 n’est pas membre du cluster</translation>
    </message>
    <message>
        <source>another service forbids it</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>un autre service l’interdit</translation>
    </message>
    <message>
        <source>rgmanager runs %1 and would undo it: enable or disable its service instead</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>rgmanager exécute %1 et annulerait cette action&#xa0;: activer ou désactiver plutôt son service</translation>
    </message>
    <message>
        <source>Bring the HA service of %1 out of failed</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>Sortir le service HA de %1 de l’état failed</translation>
    </message>
    <message>
        <source>rgmanager is not seen running on %1</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>rgmanager n’est pas vu en marche sur %1</translation>
    </message>
    <message>
        <source>%1 is shut down, and nobody starts it until its service is enabled again</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>%1 est arrêtée, et personne ne la redémarre avant que son service soit réactivé</translation>
    </message>
    <message>
        <source>rgmanager does not tell it of %1 yet</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>rgmanager ne le dit pas encore de %1</translation>
    </message>
    <message>
        <source>Not known: whether rgmanager runs %1, which is an HA guest</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>Inconnu&#xa0;: si rgmanager exécute %1, qui est une VM en HA</translation>
    </message>
    <message>
        <source>rgmanager has %1 as %2: it migrates only what it has started on %3</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>Pour rgmanager, %1 est %2&#xa0;: il ne migre que ce qu’il a démarré sur %3</translation>
    </message>
    <message>
        <source>Empty %1</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>Vider %1</translation>
    </message>
    <message>
        <source>Moved in %1; the guest stood still for %2</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>Migrée en %1&#xa0;; temps de gel de la VM&#xa0;: %2</translation>
    </message>
    <message>
        <source>Moved in %1</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>Migrée en %1</translation>
    </message>
    <message>
        <source>The log of %1 is told no further</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>Le journal de&#xa0;%1 n’est plus transmis</translation>
    </message>
    <message>
        <source>no node tells whether rgmanager runs on %1</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>aucun nœud ne dit si rgmanager tourne sur %1</translation>
    </message>
    <message>
        <source>rgmanager runs on %1</source>
        <translation>rgmanager tourne sur %1</translation>
    </message>
    <message>
        <source>%1 is not yet in a cluster with quorum where rgmanager runs</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>%1 n’est pas encore dans un cluster ayant le quorum et où rgmanager tourne</translation>
    </message>
    <message>
        <source>Take %1 into maintenance</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>Mettre %1 en maintenance</translation>
    </message>
    <message>
        <source>Reboot %1 in order</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>Redémarrer %1 proprement</translation>
    </message>
    <message>
        <source>Shut %1 down in order</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>Arrêter %1 proprement</translation>
    </message>
    <message>
        <source>Light the lamp on %1</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>Allumer le voyant de %1</translation>
    </message>
    <message>
        <source>Let the BMC of %1 light its lamp</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>Faire allumer le voyant par la carte IPMI de %1</translation>
    </message>
    <message>
        <source>cman does not tell of itself on %1: there are no votes to lower</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>cman ne dit rien de lui sur %1&#xa0;: il n’y a pas de votes à abaisser</translation>
    </message>
    <message>
        <source>Let %1 have quorum alone</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>Donner le quorum à %1 seul</translation>
    </message>
    <message>
        <source>%1 is not off by the word of its BMC: nothing was changed</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>%1 n’est pas éteint d’après sa carte IPMI&#xa0;: rien n’a été changé</translation>
    </message>
    <message>
        <source>A migration by rgmanager is not called back from here, for clusvcadm has no word for it: it ends on %1, or the guest stays on %2 when qm gives up</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>Une migration par rgmanager ne se rappelle pas d’ici, car clusvcadm n’a pas de mot pour cela&#xa0;: elle finit sur %1, ou la VM reste sur %2 si qm abandonne</translation>
    </message>
    <message>
        <source>rgmanager runs it: clusvcadm has no word to call a migration back</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>rgmanager la mène&#xa0;: clusvcadm n’a pas de mot pour rappeler une migration</translation>
    </message>
    <message>
        <source>This computer gives no port for it</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>Cet ordinateur ne donne aucun port pour cela</translation>
    </message>
    <message>
        <source>%1 runs version %2 of cluster.conf</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>%1 utilise la version %2 de cluster.conf</translation>
    </message>
    <message>
        <source>%1 does not tell which version of cluster.conf it runs</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>%1 ne dit pas quelle version de cluster.conf il utilise</translation>
    </message>
    <message>
        <source>%1 is alone in its cluster, without quorum: let it have quorum alone first</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>%1 est seul dans son cluster, sans quorum&#xa0;: lui donner d’abord le quorum à lui seul</translation>
    </message>
    <message>
        <source>A guest whose service is disabled first (clusvcadm -d) starts nowhere</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>Une VM dont le service est d’abord désactivé (clusvcadm -d) ne démarre nulle part</translation>
    </message>
    <message numerus="yes">
        <source>%n guest(s) of %1 stop at once, and start nowhere: %2</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>
            <numerusform>%n VM de %1 s’arrête aussitôt et ne redémarre nulle part&#xa0;: %2</numerusform>
            <numerusform>%n VM de %1 s’arrêtent aussitôt et ne redémarrent nulle part&#xa0;: %2</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 is not connected: without %2, rgmanager would start %3 elsewhere with %4. To prevent that, disable the HA service first (clusvcadm -d)</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>%1 n’est pas connectée&#xa0;: sans %2, rgmanager démarrerait %3 ailleurs avec %4. Pour l’éviter, désactiver d’abord le service HA (clusvcadm -d)</translation>
    </message>
    <message>
        <source>An earlier action was cut short: %1. Now: %2</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>Une action antérieure a été coupée net&#xa0;: %1. Maintenant&#xa0;: %2</translation>
    </message>
    <message>
        <source>ACTION is maintenance (emptied, then out of the cluster), end-maintenance, leave, join, stop-rgmanager, start-rgmanager, reboot, shutdown, stop-both (NODE goes down first), cold-start (NODE, which went down last, is switched on first), or quorum-alone (pvecm expected 1 on NODE, the others off).</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>ACTION est maintenance (vidé, puis hors du cluster), end-maintenance, leave, join, stop-rgmanager, start-rgmanager, reboot, shutdown, stop-both (NODE s’éteint en premier), cold-start (NODE, éteint en dernier, est allumé en premier) ou quorum-alone (pvecm expected 1 sur NODE, les autres éteints).</translation>
    </message>
    <message>
        <source>ACTION of the HA service: enable, disable, relocate, restart, freeze, thaw, or recover, out of failed. ACTION of a guest that is not under HA: start, shutdown, stop, reset.</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>ACTION sur le service HA&#xa0;: enable, disable, relocate, restart, freeze, thaw, ou recover, pour sortir de failed. ACTION sur une VM hors HA&#xa0;: start, shutdown, stop, reset.</translation>
    </message>
    <message>
        <source>%1: no node answers, and the password of its BMC is not in the keychain; give it to the window</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>%1&#xa0;: aucun nœud ne répond, et le mot de passe de sa carte IPMI n’est pas dans le trousseau&#xa0;; donnez-le à la fenêtre</translation>
    </message>
    <message>
        <source>qm does not tell the state of the guests of %1</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>qm ne dit pas l’état des VM de %1</translation>
    </message>
    <message>
        <source>The recovery step “%1” was skipped because it requires the lease. Run it manually if it is still needed.</source>
        <translation>L’étape de rétablissement «&#xa0;%1&#xa0;» n’a pas été exécutée, car elle nécessite le bail. Exécutez-la manuellement si elle est encore utile.</translation>
    </message>
    <message>
        <source>This console stopped because no node confirmed its lease after a suspend. Check the cluster before you continue.</source>
        <translation>Cette console a interrompu l’action, car aucun nœud n’a confirmé son bail après une mise en veille. Vérifiez l’état du cluster avant de continuer.</translation>
    </message>
    <message>
        <source>This console stopped because another console or an administrator removed its lease on %1. Check the cluster before you continue.</source>
        <translation>Cette console a interrompu l’action, car une autre console ou un administrateur a supprimé son bail sur %1. Vérifiez l’état du cluster avant de continuer.</translation>
    </message>
    <message>
        <source>This console stopped because %1 took over its lease on %2. Check the cluster before you continue.</source>
        <translation>Cette console a interrompu l’action, car %1 a repris son bail sur %2. Vérifiez l’état du cluster avant de continuer.</translation>
    </message>
    <message>
        <source>%1 has written %2 that %3 lacks. Once it is Secondary, DRBD may discard them as soon as the sides connect (%4).</source>
        <translation>%1 a écrit %2 absents de %3. Une fois Secondary, DRBD peut les abandonner dès la reconnexion (%4).</translation>
    </message>
    <message>
        <source>No longer watched, as requested. Commands already sent continue, and any remaining steps were not run.</source>
        <translation>Suivi interrompu à votre demande. Les commandes déjà envoyées se poursuivent&#xa0;; les étapes restantes n’ont pas été exécutées.</translation>
    </message>
    <message>
        <source>%1 is Secondary on %2. Make it Primary there first.</source>
        <translation>%1 est Secondary sur %2. Passez-la d’abord Primary sur ce nœud.</translation>
    </message>
    <message>
        <source>The volume groups on %1 and %2 differ</source>
        <translation>Les groupes de volumes diffèrent entre %1 et %2</translation>
    </message>
    <message>
        <source>Compare the volume groups of both sides</source>
        <translation>Comparer les groupes de volumes des deux nœuds</translation>
    </message>
    <message>
        <source>Reconnect %1 to %2</source>
        <translation>Reconnecter %1 à %2</translation>
    </message>
    <message>
        <source>Guest %1 needs no saved copy after all. Finish the repair to restart it.</source>
        <translation>La VM %1 n’a finalement pas besoin de sa copie de secours. Terminez la réparation pour la redémarrer.</translation>
    </message>
    <message>
        <source>Check the connection and record the end of the repair</source>
        <translation>Vérifier la connexion et enregistrer la fin de la réparation</translation>
    </message>
    <message>
        <source>No saved copy of %1 is recorded</source>
        <translation>Aucune copie de secours de %1 n’est enregistrée</translation>
    </message>
    <message>
        <source>Guest %1 is then started on %2</source>
        <translation>La VM %1 est ensuite démarrée sur %2</translation>
    </message>
    <message>
        <source>Record the restart</source>
        <translation>Enregistrer le redémarrage</translation>
    </message>
    <message>
        <source>%1 on %2 is in RAM, so the copies would be lost at the next boot. Choose a folder on a disk.</source>
        <translation>%1 sur %2 est en RAM&#xa0;: les copies seraient perdues au prochain démarrage. Choisissez un dossier sur disque.</translation>
    </message>
    <message>
        <source>%1 on %2 is on the replicated disk itself. Choose a folder on another disk.</source>
        <translation>%1 sur %2 se trouve sur le disque répliqué lui-même. Choisissez un dossier sur un autre disque.</translation>
    </message>
    <message>
        <source>Not enough space in %1 on %2: %3 needed, %4 free on %5. Free some space or choose another folder.</source>
        <translation>Espace insuffisant dans %1 sur %2&#xa0;: %3 nécessaires, %4 libres sur %5. Libérez de l’espace ou choisissez un autre dossier.</translation>
    </message>
    <message>
        <source>%1 does not report the free space in %2</source>
        <translation>%1 n’indique pas l’espace libre de %2</translation>
    </message>
    <message>
        <source>The folder %1 on %2 is missing or not writable. Create it or choose another.</source>
        <translation>Le dossier %1 sur %2 est absent ou en lecture seule. Créez-le ou choisissez-en un autre.</translation>
    </message>
    <message>
        <source>%1 already exists on %2. Move it away or choose another folder.</source>
        <translation>%1 existe déjà sur %2. Déplacez ce fichier ou choisissez un autre dossier.</translation>
    </message>
    <message>
        <source>“%1” is not an absolute path</source>
        <translation>«&#xa0;%1&#xa0;» n’est pas un chemin absolu</translation>
    </message>
    <message>
        <source>Check the folder %1 on %2</source>
        <translation>Vérifier le dossier %1 sur %2</translation>
    </message>
    <message>
        <source>%1 was written to on %2 during the repair, and no copy holds those writes. Nothing was discarded. Plan the repair again.</source>
        <translation>Des écritures ont eu lieu dans %1 sur %2 pendant la réparation et ne figurent dans aucune copie. Rien n’a été écrasé. Relancez la réparation.</translation>
    </message>
    <message>
        <source>The replication link is down: %1 cannot reach %2. Restore the link first.</source>
        <translation>Le lien de réplication est coupé&#xa0;: %1 ne joint pas %2. Rétablissez d’abord le lien.</translation>
    </message>
    <message>
        <source>DRBD is overwriting %1 on %2, the side to keep, and the disconnect failed. Disconnect it by hand now.</source>
        <translation>DRBD est en train d’écraser %1 sur %2, le nœud à conserver, et la déconnexion a échoué. Déconnectez la ressource à la main immédiatement.</translation>
    </message>
    <message>
        <source>DRBD began to overwrite %1 on %2, the side to keep, and was disconnected. Check the data on %2 before you reconnect.</source>
        <translation>DRBD a commencé à écraser %1 sur %2, le nœud à conserver, et a été déconnecté. Vérifiez les données de %2 avant de reconnecter.</translation>
    </message>
    <message>
        <source>%1 and not connected</source>
        <translation>%1 et déconnecté</translation>
    </message>
    <message>
        <source>Mark %1 as Outdated on %2</source>
        <translation>Marquer %1 Outdated sur %2</translation>
    </message>
    <message>
        <source>Record the start of the discard</source>
        <translation>Enregistrer le début de l’écrasement</translation>
    </message>
    <message>
        <source>Invalidate %1 on %2</source>
        <translation>Invalider %1 sur %2</translation>
    </message>
    <message>
        <source>Connect %1 on %2 if it is StandAlone</source>
        <translation>Connecter %1 sur %2 si elle est StandAlone</translation>
    </message>
    <message>
        <source>The running option “%1” could make DRBD overwrite %2. Nothing was discarded. Finish the repair to use a full resync instead.</source>
        <translation>L’option active «&#xa0;%1&#xa0;» pourrait amener DRBD à écraser %2. Rien n’a été écrasé. Terminez la réparation pour passer par une resynchronisation complète.</translation>
    </message>
    <message>
        <source>The sides of %1 did not connect. Check the replication link and the kernel log, then finish the repair.</source>
        <translation>Les deux côtés de %1 ne se sont pas connectés. Vérifiez le lien de réplication et le journal du noyau, puis terminez la réparation.</translation>
    </message>
    <message>
        <source>Connect %1 and discard its changes</source>
        <translation>Connecter %1 en abandonnant ses modifications</translation>
    </message>
    <message>
        <source>Test the replication link</source>
        <translation>Tester le lien de réplication</translation>
    </message>
    <message>
        <source>Wait until both sides are UpToDate</source>
        <translation>Attendre que les deux nœuds soient UpToDate</translation>
    </message>
    <message>
        <source>%1 gives up the writes saved from %2 on %3, and keeps the current version (%4)</source>
        <translation>%1&#xa0;: abandon des écritures sauvegardées depuis %2 le %3&#xa0;; la version actuelle est conservée (%4)</translation>
    </message>
    <message>
        <source>The files stay on %1 until you delete them: %2</source>
        <translation>Les fichiers restent sur %1 jusqu’à ce que vous les supprimiez&#xa0;: %2</translation>
    </message>
    <message>
        <source>The disks mix two versions. Restore the copy again, unless you have repaired them by hand.</source>
        <translation>Les disques mélangent deux versions. Relancez la restauration, sauf si vous les avez réparés à la main.</translation>
    </message>
    <message>
        <source>Drop the saved copy of guest %1</source>
        <translation>Abandonner la copie de secours de la VM %1</translation>
    </message>
    <message>
        <source>Drop the saved copy of %1</source>
        <translation>Abandonner la copie de secours de %1</translation>
    </message>
    <message>
        <source>Record that the copy is dropped</source>
        <translation>Enregistrer l’abandon de la copie</translation>
    </message>
    <message>
        <source>Acknowledge the data warnings of %1</source>
        <translation>Acquitter les alertes de données de %1</translation>
    </message>
    <message>
        <source>%1 has no warning to acknowledge</source>
        <translation>%1 n’a aucune alerte à acquitter</translation>
    </message>
    <message>
        <source>Record the acknowledgement</source>
        <translation>Enregistrer l’acquittement</translation>
    </message>
    <message>
        <source>%1 is unreachable</source>
        <translation>%1 est injoignable</translation>
    </message>
    <message>
        <source>%1 does not report the size of %2</source>
        <translation>%1 n’indique pas la taille de %2</translation>
    </message>
    <message>
        <source>%1 is being written to on %2, so no checksum is taken</source>
        <translation>Des écritures sont en cours dans %1 sur %2&#xa0;: aucune somme de contrôle n’est calculée</translation>
    </message>
    <message>
        <source>The resync of %1 ran in the wrong direction and overwrote %2.</source>
        <translation>La resynchronisation de %1 s’est faite dans le mauvais sens et a écrasé %2.</translation>
    </message>
    <message>
        <source>%1 on %2 changed during the repair. Check whether something wrote to it, then finish the repair.</source>
        <translation>%1 sur %2 a changé pendant la réparation. Vérifiez si quelque chose y a écrit, puis terminez la réparation.</translation>
    </message>
    <message>
        <source>%2 was the source of the resync of %1. It is in use, so no checksum was compared.</source>
        <translation>%2 a bien été la source de la resynchronisation de %1. Ses données sont en cours d’utilisation&#xa0;: aucune somme de contrôle n’a été comparée.</translation>
    </message>
    <message>
        <source>%1 was the source of the resync. Unchanged by checksum: %2</source>
        <translation>%1 a bien été la source de la resynchronisation. Sommes de contrôle inchangées&#xa0;: %2</translation>
    </message>
    <message>
        <source>Checksum the idle data on %1</source>
        <translation>Calculer les sommes de contrôle des données inactives de %1</translation>
    </message>
    <message>
        <source>Verify that the data on %1 is unchanged</source>
        <translation>Vérifier que les données de %1 sont inchangées</translation>
    </message>
    <message>
        <source>Record the result of the resync</source>
        <translation>Enregistrer le résultat de la resynchronisation</translation>
    </message>
    <message>
        <source>Unexpected output from “%1” on %2</source>
        <translation>Sortie inattendue de «&#xa0;%1&#xa0;» sur %2</translation>
    </message>
    <message>
        <source>Copied %1 of %2</source>
        <translation>%1 copiés sur %2</translation>
    </message>
    <message>
        <source>The copy %1 on %2 is incomplete: %3 instead of %4</source>
        <translation>La copie %1 sur %2 est incomplète&#xa0;: %3 au lieu de %4</translation>
    </message>
    <message>
        <source>Computing the checksum of %1 (%2) on %3</source>
        <translation>Calcul de la somme de contrôle de %1 (%2) sur %3</translation>
    </message>
    <message>
        <source>%1 does not report the backing disk of drbd%2</source>
        <translation>%1 n’indique pas le disque sous-jacent de drbd%2</translation>
    </message>
    <message>
        <source>%1 does not show the updated repair record yet</source>
        <translation>L’état de la réparation n’est pas encore à jour sur %1</translation>
    </message>
    <message>
        <source>Guest %1 runs on both nodes. It is stopped on %2 and keeps running on %3.</source>
        <translation>La VM %1 tourne sur les deux nœuds. Elle est arrêtée sur %2 et continue sur %3.</translation>
    </message>
    <message>
        <source>Guest %1 is managed on %3, so its process on %2 is killed without a shutdown.</source>
        <translation>La VM %1 est gérée sur %3&#xa0;: son processus sur %2 est tué sans arrêt propre.</translation>
    </message>
    <message>
        <source>%1 is Primary on %2. Stop or move what uses it there until it is Secondary.</source>
        <translation>%1 est Primary sur %2. Arrêtez ou déplacez ce qui l’utilise, jusqu’à ce qu’elle soit Secondary.</translation>
    </message>
    <message>
        <source>It is unknown which guests on %2 have disks on %1</source>
        <translation>Impossible de savoir quelles VM de %2 ont des disques sur %1</translation>
    </message>
    <message>
        <source>Guest %1 is being migrated. Plan the repair again afterwards.</source>
        <translation>La VM %1 est en cours de migration. Relancez la réparation ensuite.</translation>
    </message>
    <message>
        <source>%2 may hold a third copy of %1. The repair supports two copies only.</source>
        <translation>%2 détient peut-être une troisième copie de %1. La réparation ne gère que deux copies.</translation>
    </message>
    <message>
        <source>%1 is in use on %2. Unmount it or stop what uses it.</source>
        <translation>%1 est utilisé sur %2. Démontez-le ou arrêtez ce qui l’utilise.</translation>
    </message>
    <message>
        <source>The volumes of %1 on %2 are unknown</source>
        <translation>Les volumes de %1 sur %2 sont inconnus</translation>
    </message>
    <message>
        <source>The volume group %1 was changed during the split: its sequence number is %2 on %3 and %4 on %5.</source>
        <translation>Le groupe de volumes %1 a été modifié pendant la coupure&#xa0;: numéro de séquence %2 sur %3, %4 sur %5.</translation>
    </message>
    <message>
        <source>Not saved, because their guests have run on %2 only: %1</source>
        <translation>Non sauvegardés, car leurs VM n’ont tourné que sur %2&#xa0;: %1</translation>
    </message>
    <message>
        <source>%1 may hold writes that exist on %2 only. Choose a folder on %2 for the copies.</source>
        <translation>%1 peut contenir des écritures présentes uniquement sur %2. Choisissez un dossier de %2 pour les copies.</translation>
    </message>
    <message>
        <source>Saved to %3 on %2 first: %1</source>
        <translation>Sauvegarde préalable dans %3 sur %2&#xa0;: %1</translation>
    </message>
    <message>
        <source>Whole disks are saved, because %1. Binôme cannot restore a single guest from such a copy.</source>
        <translation>Les disques entiers sont sauvegardés, car %1. Binôme ne peut pas restaurer une VM seule depuis une telle copie.</translation>
    </message>
    <message>
        <source>Given up without a copy: the writes of %1 to %2</source>
        <translation>Abandon sans copie&#xa0;: les écritures de %1 dans %2</translation>
    </message>
    <message>
        <source>Guest %1 cannot be restored, because only some of its disks are saved.</source>
        <translation>La VM %1 ne pourra pas être restaurée, car seule une partie de ses disques est sauvegardée.</translation>
    </message>
    <message>
        <source>%1 has written nothing since the split</source>
        <translation>%1 n’a rien écrit depuis la coupure</translation>
    </message>
    <message>
        <source>Up to %1 written on %2 since the split are overwritten</source>
        <translation>Jusqu’à %1 écrits sur %2 depuis la coupure seront écrasés</translation>
    </message>
    <message>
        <source>No side is recommended: each has writes that the other lacks</source>
        <translation>Aucun nœud n’est recommandé&#xa0;: chacun a des écritures qui manquent à l’autre</translation>
    </message>
    <message>
        <source>The after-sb options of %1 differ between the nodes, so DRBD would refuse to connect. Make them the same first.</source>
        <translation>Les options after-sb de %1 diffèrent entre les nœuds&#xa0;: DRBD refuserait la connexion. Alignez-les d’abord.</translation>
    </message>
    <message>
        <source>DRBD&apos;s after-sb policy is unknown and could overwrite %1. To prevent that, %2 is invalidated and gets a full resync.</source>
        <translation>La politique after-sb de DRBD est inconnue et pourrait écraser %1. Pour l’éviter, %2 est invalidé et entièrement resynchronisé.</translation>
    </message>
    <message>
        <source>The option “%3” could make DRBD overwrite %1. To prevent that, %2 is invalidated and gets a full resync.</source>
        <translation>L’option «&#xa0;%3&#xa0;» pourrait amener DRBD à écraser %1. Pour l’éviter, %2 est invalidé et entièrement resynchronisé.</translation>
    </message>
    <message>
        <source>%1 has no disk to resync to (%2)</source>
        <translation>%1 n’a pas de disque à resynchroniser (%2)</translation>
    </message>
    <message>
        <source>The disk of %1 is %2, so it cannot be the side that is kept</source>
        <translation>Le disque de %1 est %2&#xa0;: ce nœud ne peut pas être conservé</translation>
    </message>
    <message>
        <source>The replication link is down. Restore it first.</source>
        <translation>Le lien de réplication est coupé. Rétablissez-le d’abord.</translation>
    </message>
    <message>
        <source>The discard cannot be undone: the data on %1 is overwritten with that of %2</source>
        <translation>Opération irréversible&#xa0;: les données de %1 sont écrasées par celles de %2</translation>
    </message>
    <message>
        <source>Stopped until you restore or drop their saved copies: %1</source>
        <translation>Arrêtées jusqu’à la restauration ou l’abandon de leur copie de secours&#xa0;: %1</translation>
    </message>
    <message>
        <source>Restarted at the end on the data of %2: %1</source>
        <translation>Redémarrées à la fin avec les données de %2&#xa0;: %1</translation>
    </message>
    <message>
        <source>Guests stopped on %2: %1</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>VM arrêtées sur %2&#xa0;: %1</translation>
    </message>
    <message>
        <source>Repair %1</source>
        <translation>Réparer %1</translation>
    </message>
    <message>
        <source>Make %1 Primary on %2 to list its volumes</source>
        <translation>Passer %1 Primary sur %2 pour lister ses volumes</translation>
    </message>
    <message>
        <source>Both sides of %1 are Secondary, so LVM cannot list the volumes. Nothing is discarded yet. Plan the repair again afterwards.</source>
        <translation>%1 est Secondary sur les deux nœuds&#xa0;: LVM ne peut pas lister les volumes. Rien n’est écrasé pour l’instant. Relancez la réparation ensuite.</translation>
    </message>
    <message>
        <source>Repair %1: keep %2, discard %3</source>
        <translation>Réparer %1&#xa0;: conserver %2, écraser %3</translation>
    </message>
    <message>
        <source>There is no evidence of a split brain: %1</source>
        <translation>Rien ne prouve un split-brain&#xa0;: %1</translation>
    </message>
    <message>
        <source>%1 was reconnected outside this repair, so Binôme cannot verify which side was kept.</source>
        <translation>%1 a été reconnectée en dehors de cette réparation&#xa0;: Binôme ne peut pas vérifier quel nœud a été conservé.</translation>
    </message>
    <message>
        <source>Record the repair on both nodes</source>
        <translation>Enregistrer la réparation sur les deux nœuds</translation>
    </message>
    <message>
        <source>%1 has no split brain and no unfinished repair</source>
        <translation>%1 n’a ni split-brain ni réparation inachevée</translation>
    </message>
    <message>
        <source>%1 is disconnected. Reconnect it first.</source>
        <translation>%1 est déconnectée. Reconnectez-la d’abord.</translation>
    </message>
    <message>
        <source>%1 has a new split brain. Choose the side to discard.</source>
        <translation>%1 est de nouveau en split-brain. Choisissez le nœud à écraser.</translation>
    </message>
    <message>
        <source>Guest %1 is not restarted, because its storage is not usable on its node. Make DRBD Primary there, then start the guest.</source>
        <translation>La VM %1 n’est pas redémarrée, car son stockage est inutilisable sur son nœud. Passez-y DRBD Primary, puis démarrez la VM.</translation>
    </message>
    <message>
        <source>Guest %1 has a saved copy. Restore it or drop it first.</source>
        <translation>La VM %1 a une copie de secours. Restaurez-la ou abandonnez-la d’abord.</translation>
    </message>
    <message>
        <source>%1 is not connected, and may hold one of the disks. Repair or reconnect it first.</source>
        <translation>%1 est déconnectée et contient peut-être l’un des disques. Réparez-la ou reconnectez-la d’abord.</translation>
    </message>
    <message>
        <source>%1 holds the copy and is unreachable</source>
        <translation>%1 détient la copie et est injoignable</translation>
    </message>
    <message>
        <source>%1 is unreachable, and may have the volumes open</source>
        <translation>%1 est injoignable et utilise peut-être les volumes</translation>
    </message>
    <message>
        <source>Guest %1 is running on %2. Stop it first.</source>
        <translation>La VM %1 tourne sur %2. Arrêtez-la d’abord.</translation>
    </message>
    <message>
        <source>HA could start guest %1 during the restore. Disable it first.</source>
        <translation>La HA pourrait démarrer la VM %1 pendant la restauration. Désactivez-la d’abord.</translation>
    </message>
    <message>
        <source>DRBD discarded the guest&apos;s writes to %1, so its disks would not match each other.</source>
        <translation>DRBD a abandonné les écritures de la VM dans %1&#xa0;: ses disques seraient incohérents entre eux.</translation>
    </message>
    <message>
        <source>Recommended: it was written on %1 only, and not since the repair</source>
        <translation>Recommandé&#xa0;: les écritures n’ont eu lieu que sur %1, et aucune depuis la réparation</translation>
    </message>
    <message>
        <source>Not recommended. %1</source>
        <translation>Déconseillé. %1</translation>
    </message>
    <message>
        <source>Restored: %1, saved from %2 on %3</source>
        <translation>Restauration de %1, sauvegarde de %2 du %3</translation>
    </message>
    <message>
        <source>Replaced, after being saved beside the copy: the current version (%1)</source>
        <translation>La version actuelle (%1) est sauvegardée à côté de la copie, puis remplacée</translation>
    </message>
    <message>
        <source>The older copy of %1 is no longer tracked. Its files stay: %2</source>
        <translation>L’ancienne copie du %1 n’est plus suivie. Ses fichiers sont conservés&#xa0;: %2</translation>
    </message>
    <message>
        <source>%1 is not UpToDate on %2. Wait for the resync.</source>
        <translation>%1 n’est pas UpToDate sur %2. Attendez la fin de la resynchronisation.</translation>
    </message>
    <message>
        <source>%1 must be Primary on %2, which holds the copy. Make it Secondary on %3 first.</source>
        <translation>%1 doit être Primary sur %2, qui détient la copie. Passez-la d’abord Secondary sur %3.</translation>
    </message>
    <message>
        <source>Restore guest %1 from its saved copy</source>
        <translation>Restaurer la VM %1 depuis sa copie de secours</translation>
    </message>
    <message>
        <source>Restore %1 from its saved copy</source>
        <translation>Restaurer %1 depuis sa copie de secours</translation>
    </message>
    <message>
        <source>Both nodes hold a saved copy. Choose the node to restore from.</source>
        <translation>Les deux nœuds détiennent une copie de secours. Choisissez celle à restaurer.</translation>
    </message>
    <message>
        <source>Guest %1 was started during the restore. Stop it, then plan the restore again.</source>
        <translation>La VM %1 a été démarrée pendant la restauration. Arrêtez-la, puis relancez la restauration.</translation>
    </message>
    <message>
        <source>%1 now has a snapshot or is a thin volume, which a restore could overflow. Remove the snapshot or restore it by hand.</source>
        <translation>%1 a désormais un snapshot ou est un volume thin, qu’une restauration pourrait saturer. Supprimez le snapshot ou restaurez à la main.</translation>
    </message>
    <message>
        <source>The volume group %1 needs %2 for the restored volumes, but only %3 are free.</source>
        <translation>Le groupe de volumes %1 a besoin de %2 pour les volumes restaurés, mais n’a que %3 de libres.</translation>
    </message>
    <message>
        <source>Check that the volumes are not in use</source>
        <translation>Vérifier que les volumes ne sont pas utilisés</translation>
    </message>
    <message>
        <source>The copy %1 on %2 has changed since it was saved</source>
        <translation>La copie %1 sur %2 a changé depuis sa sauvegarde</translation>
    </message>
    <message>
        <source>Verify the copy %1</source>
        <translation>Vérifier la copie %1</translation>
    </message>
    <message>
        <source>%1 has been written to since the repair, so the saved copy is no longer the newest data. Nothing was restored.</source>
        <translation>%1 a été modifié depuis la réparation&#xa0;: la copie de secours n’est plus la version la plus récente. Rien n’a été restauré.</translation>
    </message>
    <message>
        <source>Check for writes since the repair, and record the attempt</source>
        <translation>Rechercher des écritures depuis la réparation et enregistrer la tentative</translation>
    </message>
    <message>
        <source>Save the current %1 to %2</source>
        <translation>Sauvegarder la version actuelle de %1 dans %2</translation>
    </message>
    <message>
        <source>Record the start of the restore</source>
        <translation>Enregistrer le début de la restauration</translation>
    </message>
    <message>
        <source>%1 is smaller than its saved copy</source>
        <translation>%1 est plus petit que sa copie de secours</translation>
    </message>
    <message>
        <source>Create or extend %1 if it is smaller than %2</source>
        <translation>Créer ou agrandir %1 s’il fait moins de %2</translation>
    </message>
    <message>
        <source>%1 differs from its saved copy after the restore</source>
        <translation>%1 diffère de sa copie de secours après la restauration</translation>
    </message>
    <message>
        <source>Write %1 to %2</source>
        <translation>Écrire %1 dans %2</translation>
    </message>
    <message>
        <source>Record the end of the restore</source>
        <translation>Enregistrer la fin de la restauration</translation>
    </message>
    <message>
        <source>Rescan the volume groups on %1</source>
        <translation>Relire les groupes de volumes sur %1</translation>
    </message>
    <message>
        <source>Find the backing disk of %1 on %2</source>
        <translation>Trouver le disque sous-jacent de %1 sur %2</translation>
    </message>
    <message>
        <source>%1 on %2 has changed since the plan was made. Plan the repair again.</source>
        <translation>%1 sur %2 a changé depuis l’établissement du plan. Relancez la réparation.</translation>
    </message>
    <message>
        <source>%1 on %2 is not in the plan and would be lost. Plan the repair again.</source>
        <translation>%1 sur %2 ne figure pas dans le plan et serait perdu. Relancez la réparation.</translation>
    </message>
    <message>
        <source>Check the volumes on %1</source>
        <translation>Vérifier les volumes sur %1</translation>
    </message>
    <message>
        <source>%1 does not report DRBD&apos;s write counter</source>
        <translation>%1 n’indique pas le compteur d’écritures de DRBD</translation>
    </message>
    <message>
        <source>Read the write counter on %1</source>
        <translation>Relever le compteur d’écritures sur %1</translation>
    </message>
    <message>
        <source>Save %1 to %2</source>
        <translation>Sauvegarder %1 dans %2</translation>
    </message>
    <message>
        <source>Record the saved copies</source>
        <translation>Enregistrer les copies de secours</translation>
    </message>
    <message>
        <source>Activate %1</source>
        <translation>Activer %1</translation>
    </message>
    <message>
        <source>guests cannot be saved separately on this cluster</source>
        <translation>les VM ne peuvent pas être sauvegardées séparément sur ce cluster</translation>
    </message>
    <message>
        <source>the resource holds no volume group</source>
        <translation>la ressource ne contient aucun groupe de volumes</translation>
    </message>
    <message>
        <source>the volume group contains snapshots or thin volumes</source>
        <translation>le groupe de volumes contient des snapshots ou des volumes thin</translation>
    </message>
    <message>
        <source>this side cannot safely be promoted to read its volumes</source>
        <translation>ce nœud ne peut pas passer Primary sans risque pour lire ses volumes</translation>
    </message>
    <message>
        <source>The amount written on %1 since the split is unknown</source>
        <translation>Le volume écrit sur %1 depuis la coupure est inconnu</translation>
    </message>
    <message>
        <source>nothing: %1 has not written since the split</source>
        <translation>rien&#xa0;: %1 n’a pas écrit depuis la coupure</translation>
    </message>
    <message>
        <source>%1 written on %2 since the split</source>
        <translation>%1 écrits sur %2 depuis la coupure</translation>
    </message>
    <message>
        <source>Guest %1 is partly restored. Restore it again first.</source>
        <translation>La VM %1 est partiellement restaurée. Relancez d’abord la restauration.</translation>
    </message>
    <message>
        <source>Guest %1 would start without the data saved from %2 on %3. Restore or drop that copy first.</source>
        <translation>La VM %1 démarrerait sans les données sauvegardées depuis %2 le %3. Restaurez ou abandonnez d’abord cette copie.</translation>
    </message>
    <message>
        <source>When %1 rejoins, DRBD may discard what %2 has written to %3 since the link was lost, without a copy (%4). Repair or reconnect %3 first.</source>
        <translation>Au retour de %1, DRBD peut abandonner sans copie ce que %2 a écrit dans %3 depuis la coupure du lien (%4). Réparez ou reconnectez d’abord %3.</translation>
    </message>
    <message>
        <source>show and repair a split brain, and restore saved copies</source>
        <translation>afficher et réparer un split-brain, restaurer les copies de secours</translation>
    </message>
    <message>
        <source>With CLUSTER alone, lists split brains, unfinished repairs and saved copies; exit status 1 means that a resource is disconnected. --discard saves the volumes of NODE to FOLDER on that node, overwrites them from the other node, and verifies that the other node did not change. --save adds volumes and --give-up leaves them out (GROUP/VOLUME, separated by commas). A guest whose data was saved stays stopped until --restore writes its copy back or --drop gives it up; NAME is a guest ID or a volume. --force proceeds when that is not recommended. --finish resumes an interrupted repair. --acknowledge clears the warning about writes that DRBD discarded. --leave-copies is the default.</source>
        <translation>Avec CLUSTER seul, liste les split-brains, les réparations inachevées et les copies de secours&#xa0;; le code de retour 1 signale une ressource déconnectée. --discard sauvegarde les volumes de NODE dans FOLDER sur ce nœud, les écrase depuis l’autre nœud et vérifie que celui-ci n’a pas changé. --save ajoute des volumes et --give-up en exclut (GROUP/VOLUME, séparés par des virgules). Une VM dont les données ont été sauvegardées reste arrêtée jusqu’à ce que --restore réécrive sa copie ou que --drop l’abandonne&#xa0;; NAME est un numéro de VM ou un volume. --force passe outre lorsque l’opération est déconseillée. --finish reprend une réparation interrompue. --acknowledge acquitte l’alerte sur les écritures abandonnées par DRBD. --leave-copies est le comportement par défaut.</translation>
    </message>
    <message>
        <source>%1: copy saved from %2 on %3</source>
        <translation>%1&#xa0;: copie sauvegardée depuis %2 le %3</translation>
    </message>
    <message>
        <source>Current version: %1</source>
        <translation>Version actuelle&#xa0;: %1</translation>
    </message>
    <message>
        <source>A restore is recommended.</source>
        <translation>La restauration est recommandée.</translation>
    </message>
    <message>
        <source>give only one of --discard, --finish, --acknowledge, --restore and --drop</source>
        <translation>une seule option parmi --discard, --finish, --acknowledge, --restore et --drop</translation>
    </message>
    <message>
        <source>expected CLUSTER, and a RESOURCE with --discard, --finish or --acknowledge</source>
        <translation>CLUSTER est attendu, ainsi que RESOURCE avec --discard, --finish ou --acknowledge</translation>
    </message>
    <message>
        <source>--force and --from require --restore or --drop</source>
        <translation>--force et --from nécessitent --restore ou --drop</translation>
    </message>
    <message>
        <source>overwritten if discarded: %1</source>
        <translation>écrasé si ce nœud est sacrifié&#xa0;: %1</translation>
    </message>
    <message>
        <source>running guests: %1</source>
        <translation>VM en marche&#xa0;: %1</translation>
    </message>
    <message>
        <source>saved first: %1 (%2)</source>
        <translation>sauvegarde préalable&#xa0;: %1 (%2)</translation>
    </message>
    <message>
        <source>saved first: %1</source>
        <translation>sauvegarde préalable&#xa0;: %1</translation>
    </message>
    <message>
        <source>No resource is disconnected.</source>
        <translation>Aucune ressource n’est déconnectée.</translation>
    </message>
    <message>
        <source>Recommended side to discard: %1</source>
        <translation>Nœud à écraser recommandé&#xa0;: %1</translation>
    </message>
    <message>
        <source>Restore the replication link, then choose the side to keep</source>
        <translation>Rétablissez le lien de réplication, puis choisissez le nœud à conserver</translation>
    </message>
    <message>
        <source>Choose the side to keep</source>
        <translation>Choisissez le nœud à conserver</translation>
    </message>
    <message>
        <source>%1 is partly restored</source>
        <translation>%1&#xa0;: restauration partielle</translation>
    </message>
    <message>
        <source>Its disks mix two versions. Restore it again.</source>
        <translation>Ses disques mélangent deux versions. Relancez la restauration.</translation>
    </message>
    <message>
        <source>%1 has unrestored writes</source>
        <translation>%1&#xa0;: écritures non restaurées</translation>
    </message>
    <message>
        <source>It is in use without the writes saved from %1 on %2. Recover what you need, then drop the copy.</source>
        <translation>En service sans les écritures sauvegardées depuis %1 le %2. Récupérez ce qu’il vous faut, puis abandonnez la copie.</translation>
    </message>
    <message>
        <source>%1 has newer saved data</source>
        <translation>%1&#xa0;: copie de secours plus récente</translation>
    </message>
    <message>
        <source>%1 has a saved copy</source>
        <translation>%1&#xa0;: copie de secours en attente</translation>
    </message>
    <message>
        <source>The copy was saved from %1 on %2. Restore it or drop it.</source>
        <translation>La copie a été sauvegardée depuis %1 le %2. Restaurez-la ou abandonnez-la.</translation>
    </message>
    <message>
        <source>If no console is running it, finish the repair.</source>
        <translation>Si aucune console ne l’exécute, terminez la réparation.</translation>
    </message>
    <message>
        <source>Stopped guests: %1. If no console is running it, finish the repair.</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>VM arrêtées&#xa0;: %1. Si aucune console ne l’exécute, terminez la réparation.</translation>
    </message>
    <message>
        <source>Kept data of %1 changed</source>
        <translation>Données conservées de %1 modifiées</translation>
    </message>
    <message>
        <source>The data on %1 differs from before the repair. Check it, then acknowledge this warning.</source>
        <translation>Les données de %1 ne sont plus celles d’avant la réparation. Vérifiez-les, puis acquittez cette alerte.</translation>
    </message>
    <message>
        <source>Repair of %1 is not finished</source>
        <translation>Réparation de %1 inachevée</translation>
    </message>
    <message>
        <source>Its after-sb policy overwrote up to %1 of %2 on %3, without a copy. Check the guests, then acknowledge this warning.</source>
        <translation>Sa politique after-sb a écrasé sans copie jusqu’à %1 de %2 le %3. Vérifiez les VM, puis acquittez cette alerte.</translation>
    </message>
    <message>
        <source>Its after-sb policy overwrote up to %1 of %2, without a copy. Check the guests, then acknowledge this warning.</source>
        <translation>Sa politique after-sb a écrasé sans copie jusqu’à %1 de %2. Vérifiez les VM, puis acquittez cette alerte.</translation>
    </message>
    <message>
        <source>DRBD discarded writes of %1</source>
        <translation>Écritures de %1 abandonnées par DRBD</translation>
    </message>
    <message>
        <source>Repair records unreadable on %1</source>
        <translation>État des réparations illisible sur %1</translation>
    </message>
    <message>
        <source>The copy is an image of the whole disk. Extract the data you need by hand, then drop the copy.</source>
        <translation>La copie est une image du disque entier. Extrayez-en à la main les données utiles, puis abandonnez-la.</translation>
    </message>
    <message>
        <source>%1 was not saved, so a restore would mix old and new disks.</source>
        <translation>%1 n’a pas été sauvegardé&#xa0;: une restauration mélangerait anciens et nouveaux disques.</translation>
    </message>
    <message>
        <source>The disks have been in use since the repair. A restore replaces those newer writes.</source>
        <translation>Les disques ont servi depuis la réparation. Une restauration remplace ces écritures plus récentes.</translation>
    </message>
    <message>
        <source>The guest&apos;s HA state has changed since the repair, so it may have run again.</source>
        <translation>L’état HA de la VM a changé depuis la réparation&#xa0;: elle a peut-être tourné entre-temps.</translation>
    </message>
    <message>
        <source>There is no evidence that it was written on %1 only. The version from %2 may be newer.</source>
        <translation>Rien ne prouve que les écritures n’ont eu lieu que sur %1. La version de %2 est peut-être plus récente.</translation>
    </message>
    <message>
        <source>The repair recorded no checksum, so later writes to the disks cannot be ruled out.</source>
        <translation>La réparation n’a pas enregistré de somme de contrôle&#xa0;: des écritures ultérieures ne sont pas exclues.</translation>
    </message>
    <message>
        <source>Both nodes hold a saved copy of it.</source>
        <translation>Les deux nœuds en détiennent une copie de secours.</translation>
    </message>
    <message>
        <source>Guest %1</source>
        <translation>VM %1</translation>
    </message>
    <message>
        <source>a mixture left by an interrupted restore</source>
        <translation>mélange laissé par une restauration interrompue</translation>
    </message>
    <message>
        <source>written after %1</source>
        <translation>modifiée après le %1</translation>
    </message>
    <message>
        <source>none: the volume existed on %1 only</source>
        <translation>aucune&#xa0;: le volume n’existait que sur %1</translation>
    </message>
    <message>
        <source>from %1, as of the split on %2</source>
        <translation>celle de %1, à la coupure du %2</translation>
    </message>
    <message>
        <source>from %1, as of the repair on %2</source>
        <translation>celle de %1, à la réparation du %2</translation>
    </message>
    <message>
        <source>a row of “df -P -T -k”</source>
        <translation>une ligne de «&#xa0;df -P -T -k&#xa0;»</translation>
    </message>
    <message>
        <source>a repair record in format 1</source>
        <translation>un état de réparation au format 1</translation>
    </message>
    <message>
        <source>a task ID that starts with “UPID:”</source>
        <translation>un identifiant de tâche au format UPID</translation>
    </message>
    <message>
        <source>No node reports its repair records</source>
        <translation>Aucun nœud n’indique l’état de ses réparations</translation>
    </message>
    <message>
        <source>The repair records on %1 cannot be read: %2. Check the files in %3.</source>
        <translation>L’état des réparations est illisible sur %1&#xa0;: %2. Vérifiez les fichiers de %3.</translation>
    </message>
    <message>
        <source>the resource has several volumes or uses DRBD 9</source>
        <translation>la ressource a plusieurs volumes ou utilise DRBD 9</translation>
    </message>
    <message>
        <source>Guest %1 starts when %2 boots, without the data in its saved copy. Restore or drop the copy first.</source>
        <translation>La VM %1 démarre avec %2, sans les données de sa copie de secours. Restaurez ou abandonnez d’abord la copie.</translation>
    </message>
    <message>
        <source>The state of DRBD cannot be read on %1</source>
        <translation>L’état de DRBD est illisible sur %1</translation>
    </message>
    <message>
        <source>the repair records could not be read</source>
        <translation>l’état des réparations n’a pas pu être lu</translation>
    </message>
    <message>
        <source>nothing else awaits a decision</source>
        <translation>rien d’autre n’attend de décision</translation>
    </message>
    <message>
        <source>%1 is not connected</source>
        <translation>%1 n’est pas connecté</translation>
    </message>
    <message>
        <source>Stay down: %1. Restart on %2: %3</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>Restent à l’arrêt&#xa0;: %1. Redémarrent sur %2&#xa0;: %3</translation>
    </message>
    <message>
        <source>“%1” must be a list of strings.</source>
        <translation>«&#xa0;%1&#xa0;» doit être une liste de chaînes.</translation>
    </message>
    <message>
        <source>accept or reopen a design risk</source>
        <translation>accepter ou rouvrir un risque de conception</translation>
    </message>
    <message>
        <source>An accepted risk stays listed, but the Failover verdict no longer counts it. The status command shows the ID of each risk. Only the profile is changed.</source>
        <translation>Un risque accepté reste affiché, mais le verdict de tolérance à la panne ne le compte plus. La commande status donne l’ID de chaque risque. Seul le profil est modifié.</translation>
    </message>
    <message>
        <source>expected a CLUSTER, accept or reopen, and an ID</source>
        <translation>il faut un CLUSTER, accept ou reopen, et un ID</translation>
    </message>
    <message>
        <source>unknown risk %1; expected one of: %2</source>
        <translation>risque %1 inconnu&#xa0;; valeurs possibles&#xa0;: %2</translation>
    </message>
    <message>
        <source>Risk %1 is accepted.</source>
        <translation>Le risque %1 est accepté.</translation>
    </message>
    <message>
        <source>Risk %1 is open.</source>
        <translation>Le risque %1 est ouvert.</translation>
    </message>
    <message>
        <source>accepted</source>
        <translation>accepté</translation>
    </message>
    <message>
        <source>Design risks:</source>
        <translation>Risques de conception&#xa0;:</translation>
    </message>
    <message>
        <source>Failover</source>
        <translation>Tolérance à la panne</translation>
    </message>
    <message>
        <source>which HA manager the cluster uses</source>
        <translation>le gestionnaire HA du cluster</translation>
    </message>
    <message>
        <source>%1 has no quorum until it has seen the other node</source>
        <translation>%1 n’a pas le quorum tant qu’il n’a pas vu l’autre nœud</translation>
    </message>
    <message>
        <source>which node keeps the deciding vote</source>
        <translation>quel nœud garde le vote décisif</translation>
    </message>
    <message>
        <source>the cluster continues over another link</source>
        <translation>le cluster continue par un autre lien</translation>
    </message>
    <message>
        <source>cluster link cut</source>
        <translation>lien du cluster coupé</translation>
    </message>
    <message>
        <source>the cluster link</source>
        <translation>le lien du cluster</translation>
    </message>
    <message>
        <source>No failover if the cluster link fails: %1</source>
        <translation>Pas de bascule si le lien du cluster tombe&#xa0;: %1</translation>
    </message>
    <message>
        <source>I/O suspended on %1</source>
        <translation>E/S suspendues sur %1</translation>
    </message>
    <message>
        <source>DRBD blocks all reads and writes on %1</source>
        <translation>DRBD bloque toutes les lectures et écritures sur %1</translation>
    </message>
    <message>
        <source>No replication</source>
        <translation>Pas de réplication</translation>
    </message>
    <message>
        <source>the cluster has no DRBD resource and no replication job</source>
        <translation>le cluster n’a ni ressource DRBD ni tâche de réplication</translation>
    </message>
    <message>
        <source>It resumes when it sees %1 again</source>
        <translation>Il reprendra dès qu’il reverra %1</translation>
    </message>
    <message>
        <source>Ready</source>
        <translation>Prêt</translation>
    </message>
    <message numerus="yes">
        <source>Ready, %n design risk(s)</source>
        <translation>
            <numerusform>Prêt, %n risque de conception</numerusform>
            <numerusform>Prêt, %n risques de conception</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 (not under HA: %2)</source>
        <translation>%1 (hors HA&#xa0;: %2)</translation>
    </message>
    <message>
        <source>No guest is under HA</source>
        <translation>Aucune VM n’est en HA</translation>
    </message>
    <message>
        <source>no guest restarts if its node fails</source>
        <translation>aucune VM ne redémarre si son nœud tombe</translation>
    </message>
    <message>
        <source>both nodes keep quorum; %1 survives because its fencing is delayed</source>
        <translation>les deux nœuds gardent le quorum&#xa0;; %1 survit car son fencing est retardé</translation>
    </message>
    <message>
        <source>the cluster&apos;s rules allow it on %1</source>
        <translation>les règles du cluster l’autorisent sur %1</translation>
    </message>
    <message>
        <source>%1 runs configuration version %2</source>
        <translation>%1 utilise la version %2 de la configuration</translation>
    </message>
    <message>
        <source>the DRBD quorum setting of %1 on %2</source>
        <translation>le réglage du quorum DRBD de %1 sur %2</translation>
    </message>
    <message>
        <source>%1 loses its DRBD quorum on %2</source>
        <translation>%1 perd son quorum DRBD sur %2</translation>
    </message>
    <message>
        <source>%1 has every bridge that it uses</source>
        <translation>%1 a tous les ponts nécessaires</translation>
    </message>
    <message>
        <source>which bridges it uses</source>
        <translation>les ponts qu’elle utilise</translation>
    </message>
    <message>
        <source>The section “%1” is missing</source>
        <translation>La section «&#xa0;%1&#xa0;» manque</translation>
    </message>
    <message>
        <source>Stopped, and started nowhere: %1</source>
        <translation>Arrêt sans redémarrage&#xa0;: %1</translation>
    </message>
    <message>
        <source>Moved with an outage: %1</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>Déplacement avec interruption&#xa0;: %1</translation>
    </message>
    <message>
        <source>Restarted in place: %1</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>Redémarrage sur place&#xa0;: %1</translation>
    </message>
    <message>
        <source>Migrated live: %1</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>Migration à chaud&#xa0;: %1</translation>
    </message>
    <message>
        <source>Started: %1</source>
        <translation>Démarrage&#xa0;: %1</translation>
    </message>
    <message>
        <source>This causes a lasting outage that you did not request: %1</source>
        <translation>Cette action provoque un arrêt durable que vous n’avez pas demandé&#xa0;: %1</translation>
    </message>
    <message>
        <source>Remove the location constraint if the move failed</source>
        <translation>Retirer la contrainte de placement si le déplacement a échoué</translation>
    </message>
    <message>
        <source>Remove the location constraint</source>
        <translation>Retirer la contrainte de placement</translation>
    </message>
    <message>
        <source>The effect on other resources is unknown, because the simulation failed: %1</source>
        <translation>L’effet sur les autres ressources est inconnu, car la simulation a échoué&#xa0;: %1</translation>
    </message>
    <message>
        <source>Pacemaker would not carry this out: %1</source>
        <translation>Pacemaker n’appliquerait pas cette action&#xa0;: %1</translation>
    </message>
    <message>
        <source>A location constraint stays in place, because %1 would move back without it</source>
        <translation>Une contrainte de placement reste en place, car sans elle %1 reviendrait en arrière</translation>
    </message>
    <message>
        <source>on %1</source>
        <translation>sur %1</translation>
    </message>
    <message>
        <source>on %1, promoted on %2</source>
        <translation>sur %1, promu sur %2</translation>
    </message>
    <message>
        <source>Failed action: %1 of %2 on %3</source>
        <translation>Action en échec&#xa0;: %1 de %2 sur %3</translation>
    </message>
    <message>
        <source>Failed action: %1 of %2 on %3 (%4)</source>
        <translation>Action en échec&#xa0;: %1 de %2 sur %3 (%4)</translation>
    </message>
    <message>
        <source>%1 is %2 instead of %3</source>
        <translation>%1 est %2 (état prévu&#xa0;: %3)</translation>
    </message>
    <message numerus="yes">
        <source>%n more resource(s) differ</source>
        <translation>
            <numerusform>%n autre ressource diffère</numerusform>
            <numerusform>%n autres ressources diffèrent</numerusform>
        </translation>
    </message>
    <message>
        <source>Pacemaker has settled in another state: %1</source>
        <translation>Pacemaker s’est stabilisé dans un autre état&#xa0;: %1</translation>
    </message>
    <message>
        <source>Pacemaker is still busy</source>
        <translation>Pacemaker est encore occupé</translation>
    </message>
    <message>
        <source>%1 would power itself off: %3, the fence device for %2, has the address of the BMC of %1</source>
        <translation>%1 s’éteindrait lui-même&#xa0;: %3, le dispositif de fencing de %2, a l’adresse de la carte IPMI de %1</translation>
    </message>
    <message>
        <source>whether %1 can fence %2 (fencing levels by node attribute are not checked)</source>
        <translation>si %1 peut fencer %2 (les niveaux de fencing par attribut de nœud ne sont pas vérifiés)</translation>
    </message>
    <message>
        <source>%1 fences %2 with %3</source>
        <translation>%1 fence %2 avec %3</translation>
    </message>
    <message>
        <source>%1 waits until the SBD watchdog has reset %2</source>
        <translation>%1 attend que le watchdog SBD ait réinitialisé %2</translation>
    </message>
    <message>
        <source>%1 has no fence device for %2</source>
        <translation>%1 n’a aucun dispositif de fencing pour %2</translation>
    </message>
    <message>
        <source>the last attempt to fence %2 failed</source>
        <translation>la dernière tentative de fencing de %2 a échoué</translation>
    </message>
    <message>
        <source>The fence device %1 failed on %2 and has recovered</source>
        <translation>Le dispositif de fencing %1 a échoué sur %2, puis s’est rétabli</translation>
    </message>
    <message>
        <source>The last attempt to fence %1 failed. Fix the device, then fence the node again or run “stonith_admin --cleanup --history %1”.</source>
        <translation>La dernière tentative de fencing de %1 a échoué. Réparez le dispositif, puis fencez de nouveau le nœud ou lancez «&#xa0;stonith_admin --cleanup --history %1&#xa0;».</translation>
    </message>
    <message>
        <source>%1 has reached its migration-threshold on %2 and needs a cleanup</source>
        <translation>%1 a atteint son migration-threshold sur %2 et demande un nettoyage</translation>
    </message>
    <message>
        <source>DRBD&apos;s fence-peer handler forbids promoting %1 on %2 (constraint %3)</source>
        <translation>Le handler fence-peer de DRBD interdit de promouvoir %1 sur %2 (contrainte %3)</translation>
    </message>
    <message>
        <source>%1 is already stopped</source>
        <translation>%1 est déjà à l’arrêt</translation>
    </message>
    <message>
        <source>%1 keeps running</source>
        <translation>%1 continue de tourner</translation>
    </message>
    <message>
        <source>%1 stays stopped (%2)</source>
        <translation>%1 reste à l’arrêt (%2)</translation>
    </message>
    <message>
        <source>%1 stays stopped; check its group, its constraints and its dependencies</source>
        <translation>%1 reste à l’arrêt&#xa0;; vérifiez son groupe, ses contraintes et ses dépendances</translation>
    </message>
    <message>
        <source>%1 is already running</source>
        <translation>%1 tourne déjà</translation>
    </message>
    <message>
        <source>%1 does not move to %2; check its constraints and dependencies</source>
        <translation>%1 ne se déplace pas vers %2&#xa0;; vérifiez ses contraintes et ses dépendances</translation>
    </message>
    <message>
        <source>%1 does not move to %2 (%3)</source>
        <translation>%1 ne se déplace pas vers %2 (%3)</translation>
    </message>
    <message>
        <source>%1 cannot be moved, because it does not run on exactly one node</source>
        <translation>Impossible de déplacer %1, qui ne tourne pas sur exactement un nœud</translation>
    </message>
    <message>
        <source>%1 may start, or move back to the node on which it failed</source>
        <translation>%1 peut démarrer, ou revenir sur le nœud de son échec</translation>
    </message>
    <message>
        <source>%1 has no failed action and no fail count</source>
        <translation>%1 n’a ni action en échec ni compteur d’échecs</translation>
    </message>
    <message>
        <source>%1 still has a failure</source>
        <translation>%1 a encore un échec</translation>
    </message>
    <message>
        <source>%1 stays managed</source>
        <translation>Pacemaker continue de gérer %1</translation>
    </message>
    <message>
        <source>%1 stays unmanaged; check the resource defaults, its node and its failures</source>
        <translation>Pacemaker ne gère toujours pas %1&#xa0;; vérifiez les valeurs par défaut des ressources, son nœud et ses échecs</translation>
    </message>
    <message>
        <source>%1 is still banned from a node</source>
        <translation>Une règle écarte encore %1 d’un nœud</translation>
    </message>
    <message>
        <source>Pacemaker has no resource, group or clone of that name</source>
        <translation>Pacemaker n’a ni ressource, ni groupe, ni clone de ce nom</translation>
    </message>
    <message>
        <source>%1 is not in standby</source>
        <translation>%1 n’est pas en standby</translation>
    </message>
    <message>
        <source>Pacemaker would fence %1, which is outside the cluster and still runs %2. Let it join first.</source>
        <translation>Pacemaker fencerait %1, qui est hors du cluster et exécute encore %2. Faites-le d’abord rejoindre le cluster.</translation>
    </message>
    <message>
        <source>where Pacemaker would place the resources (%1)</source>
        <translation>où Pacemaker placerait les ressources (%1)</translation>
    </message>
    <message>
        <source>where Pacemaker would place the resources (waiting for crm_simulate)</source>
        <translation>où Pacemaker placerait les ressources (en attente de crm_simulate)</translation>
    </message>
    <message>
        <source>Pacemaker would not promote it on %1; check its promotion score and constraints</source>
        <translation>pas de promotion sur %1&#xa0;; vérifiez le score de promotion et les contraintes</translation>
    </message>
    <message>
        <source>Pacemaker would not start it on %1; check its constraints and dependencies</source>
        <translation>pas de démarrage sur %1&#xa0;; vérifiez les contraintes et les dépendances</translation>
    </message>
    <message>
        <source>Pacemaker would stop it on %1</source>
        <translation>arrêt par Pacemaker sur %1</translation>
    </message>
    <message>
        <source>restart on %1 after a resource that it depends on</source>
        <translation>redémarrage sur %1 à la suite d’une dépendance</translation>
    </message>
    <message>
        <source>move to %1, which still has the network</source>
        <translation>déplacement vers %1, qui a toujours le réseau</translation>
    </message>
    <message>
        <source>Unmanaged, so still running on %1 afterwards: %2. Let %1 join again before Pacemaker manages them, or it is fenced.</source>
        <translation>Non gérées, ces ressources continueront de tourner sur %1&#xa0;: %2. Faites revenir %1 avant que Pacemaker ne les gère, sinon il sera fencé.</translation>
    </message>
    <message>
        <source>crm_simulate failed on %1</source>
        <translation>crm_simulate a échoué sur %1</translation>
    </message>
    <message>
        <source>Pacemaker does not recover it until it is cleaned up</source>
        <translation>Pacemaker attend un nettoyage pour la rétablir</translation>
    </message>
    <message>
        <source>Pacemaker is recovering it</source>
        <translation>Pacemaker est en train de la rétablir</translation>
    </message>
    <message>
        <source>Stopped on every node: %1</source>
        <translation>À l’arrêt sur tous les nœuds&#xa0;: %1</translation>
    </message>
    <message numerus="yes">
        <source>%n clone(s) running</source>
        <translation>
            <numerusform>%n clone actif</numerusform>
            <numerusform>%n clones actifs</numerusform>
        </translation>
    </message>
    <message>
        <source>whether %1 runs on %2</source>
        <translation>si %1 tourne sur %2</translation>
    </message>
    <message>
        <source>restart on %1 (no DRBD disk to check)</source>
        <translation>redémarrage sur %1 (aucun disque DRBD à vérifier)</translation>
    </message>
    <message>
        <source>left to Pacemaker&apos;s probes and connectivity rules on %1</source>
        <translation>confié aux sondes et aux règles de connectivité de Pacemaker sur %1</translation>
    </message>
    <message>
        <source>no VM or container needs memory on %1</source>
        <translation>aucune VM ni aucun conteneur n’a besoin de mémoire sur %1</translation>
    </message>
    <message>
        <source>Checking…</source>
        <translation>Vérification…</translation>
    </message>
    <message>
        <source>Stopped until you extract their data by hand and drop the saved copies: %1</source>
        <translation>Arrêtées jusqu’à l’extraction manuelle de leurs données et l’abandon de leur copie de secours&#xa0;: %1</translation>
    </message>
    <message>
        <source>Nothing is replaced, because the data existed on %1 only</source>
        <translation>Rien n’est remplacé, car les données n’existaient que sur %1</translation>
    </message>
    <message>
        <source>If no console is running it, plan the repair again, or finish it with the same choices.</source>
        <translation>Si aucune console ne l’exécute, planifiez de nouveau la réparation ou terminez-la avec les mêmes choix.</translation>
    </message>
    <message>
        <source>Stopped guests: %1. %2</source>
        <translation>VM arrêtées&#xa0;: %1. %2</translation>
    </message>
    <message>
        <source>The repair of %1 is not finished.</source>
        <translation>La réparation de %1 est inachevée.</translation>
    </message>
    <message>
        <source>The guest may not have run since an earlier copy, which then holds its last writes: %1</source>
        <translation>La VM n’a peut-être pas tourné depuis une copie antérieure, qui contient alors ses dernières écritures&#xa0;: %1</translation>
    </message>
    <message>
        <source>%1 has %2 of %3 votes</source>
        <translation>%1 a %2 votes sur %3</translation>
    </message>
    <message>
        <source>The BMC %1 refused the cipher suite. Set a suite that it accepts on the fence device, usually 3 or 17.</source>
        <translation>La carte IPMI %1 a refusé la suite de chiffrement. Indiquez sur le dispositif de fencing une suite qu’elle accepte, en général 3 ou 17.</translation>
    </message>
    <message>
        <source>%1; stop corosync on all nodes first</source>
        <translation>%1&#xa0;; arrêtez d’abord corosync sur tous les nœuds</translation>
    </message>
    <message>
        <source>if the cluster uses SBD without a disk, first raise SBD_WATCHDOG_TIMEOUT above the sync_timeout of 30 s and stonith-watchdog-timeout with it, and restart the cluster: otherwise SBD can reset both nodes</source>
        <translation>si le cluster utilise SBD sans disque, portez d’abord SBD_WATCHDOG_TIMEOUT au-delà du sync_timeout de 30 s, augmentez stonith-watchdog-timeout en conséquence et redémarrez le cluster&#xa0;: sinon SBD peut réinitialiser les deux nœuds</translation>
    </message>
    <message>
        <source>corosync %1 does not start with this file</source>
        <translation>corosync %1 ne démarre pas avec ce fichier</translation>
    </message>
    <message>
        <source>sections are nested more than %1 levels deep</source>
        <translation>les sections sont imbriquées sur plus de %1 niveaux</translation>
    </message>
    <message>
        <source>this file keeps none of the running links</source>
        <translation>ce fichier ne conserve aucun des liens en service</translation>
    </message>
    <message>
        <source>the nodes can lose each other: add the new link first, and remove the old one once the new one is connected</source>
        <translation>les nœuds risquent de perdre le contact&#xa0;: ajoutez d’abord le nouveau lien, puis retirez l’ancien une fois le nouveau connecté</translation>
    </message>
    <message>
        <source>%1 of %2 cannot be changed on a running link</source>
        <translation>%1 de %2 ne peut pas être modifié sur un lien en service</translation>
    </message>
    <message>
        <source>corosync rejects the reload: remove the link in one version, and add it again in the next</source>
        <translation>corosync refuse le rechargement&#xa0;: retirez le lien dans une version, puis ajoutez-le de nouveau dans la suivante</translation>
    </message>
    <message>
        <source>%1 of %2 cannot be changed while corosync %3 is running</source>
        <translation>%1 de %2 ne peut pas être modifié tant que corosync %3 est en service</translation>
    </message>
    <message>
        <source>the first node that restarts could not rejoin: stop the cluster on all nodes, then replace the file on each</source>
        <translation>le premier nœud qui redémarre ne pourrait pas rejoindre le cluster&#xa0;: arrêtez le cluster sur tous les nœuds, puis remplacez le fichier sur chacun</translation>
    </message>
    <message>
        <source>%1 takes effect only after a restart of corosync</source>
        <translation>%1 ne prend effet qu’après un redémarrage de corosync</translation>
    </message>
    <message>
        <source>restart one node at a time, each while the other has quorum</source>
        <translation>redémarrez un nœud à la fois, pendant que l’autre a le quorum</translation>
    </message>
    <message>
        <source>%1 takes effect only after a restart of corosync-qdevice</source>
        <translation>%1 ne prend effet qu’après un redémarrage de corosync-qdevice</translation>
    </message>
    <message>
        <source>stop it on all nodes, then start it on all nodes</source>
        <translation>arrêtez-le sur tous les nœuds, puis démarrez-le sur tous les nœuds</translation>
    </message>
    <message>
        <source>the quorum device votes only once corosync-qdevice is started on each node</source>
        <translation>le QDevice ne vote qu’une fois corosync-qdevice démarré sur chaque nœud</translation>
    </message>
    <message>
        <source>on corosync 3: %1</source>
        <translation>sous corosync 3&#xa0;: %1</translation>
    </message>
    <message>
        <source>this file was checked for corosync 2, whose keys it uses; corosync 3 does not start with it</source>
        <translation>ce fichier a été vérifié pour corosync 2, dont il utilise les clés&#xa0;; corosync 3 ne démarre pas avec lui</translation>
    </message>
    <message>
        <source>secauth, crypto_cipher and crypto_hash require the transport knet</source>
        <translation>secauth, crypto_cipher et crypto_hash exigent le transport knet</translation>
    </message>
    <message>
        <source>%1 must be at least %2 ms</source>
        <translation>%1 doit valoir au moins %2 ms</translation>
    </message>
    <message>
        <source>join must not exceed consensus (%1 ms)</source>
        <translation>join ne doit pas dépasser consensus (%1 ms)</translation>
    </message>
    <message>
        <source>“%1” is not an address: a comment needs its own line</source>
        <translation>«&#xa0;%1&#xa0;» n’est pas une adresse&#xa0;: un commentaire doit être sur sa propre ligne</translation>
    </message>
    <message>
        <source>“%1” is not an IP address or a host name</source>
        <translation>«&#xa0;%1&#xa0;» n’est ni une adresse IP ni un nom d’hôte</translation>
    </message>
    <message>
        <source>%1 does not match ip_version %2</source>
        <translation>%1 ne correspond pas à ip_version %2</translation>
    </message>
    <message>
        <source>the transport knet requires a nodeid above 0</source>
        <translation>le transport knet exige un nodeid supérieur à 0</translation>
    </message>
    <message>
        <source>a node with an IPv6 address requires a nodeid</source>
        <translation>un nœud avec une adresse IPv6 exige un nodeid</translation>
    </message>
    <message>
        <source>the transport knet requires a nodeid below 65536</source>
        <translation>le transport knet exige un nodeid inférieur à 65536</translation>
    </message>
    <message>
        <source>the highest link number is %1</source>
        <translation>le numéro de lien maximal est %1</translation>
    </message>
    <message>
        <source>link %1 mixes IPv4 and IPv6</source>
        <translation>le lien %1 mélange IPv4 et IPv6</translation>
    </message>
    <message>
        <source>“%1” is used twice</source>
        <translation>«&#xa0;%1&#xa0;» est utilisé deux fois</translation>
    </message>
    <message>
        <source>node names, node IDs and link addresses must be unique</source>
        <translation>les noms de nœud, les ID de nœud et les adresses de lien doivent être uniques</translation>
    </message>
    <message>
        <source>the nodelist has no node</source>
        <translation>la nodelist ne contient aucun nœud</translation>
    </message>
    <message>
        <source>a second ring requires rrp_mode passive or active</source>
        <translation>un second anneau exige rrp_mode passive ou active</translation>
    </message>
    <message>
        <source>%1 requires the transport %2</source>
        <translation>%1 exige le transport %2</translation>
    </message>
    <message>
        <source>%1 is not a multicast address</source>
        <translation>%1 n’est pas une adresse multicast</translation>
    </message>
    <message>
        <source>no node has an address for link %1</source>
        <translation>aucun nœud n’a d’adresse pour le lien %1</translation>
    </message>
    <message>
        <source>the transport udp requires mcastaddr or cluster_name</source>
        <translation>le transport udp exige mcastaddr ou cluster_name</translation>
    </message>
    <message>
        <source>a running corosync disables the quorum device, and its next start fails</source>
        <translation>un corosync en service désactive le QDevice, et son prochain démarrage échoue</translation>
    </message>
    <message>
        <source>the algorithm ffsplit requires “votes: 1” in device</source>
        <translation>l’algorithme ffsplit exige que votes vaille 1 dans device</translation>
    </message>
    <message>
        <source>expected_votes must include the quorum device: at least %1</source>
        <translation>expected_votes doit inclure le QDevice&#xa0;: au moins %1</translation>
    </message>
    <message>
        <source>the algorithm ffsplit requires 1 vote for each node</source>
        <translation>l’algorithme ffsplit exige 1 vote par nœud</translation>
    </message>
    <message>
        <source>the quorum device has no model</source>
        <translation>le QDevice n’a pas de clé model</translation>
    </message>
    <message>
        <source>the quorum device has no host in net</source>
        <translation>le QDevice n’a pas de clé host dans net</translation>
    </message>
    <message>
        <source>the nodes cannot connect to the quorum server</source>
        <translation>les nœuds ne peuvent pas se connecter au serveur de quorum</translation>
    </message>
    <message>
        <source>a quorum device requires cluster_name</source>
        <translation>un QDevice exige cluster_name</translation>
    </message>
    <message>
        <source>the quorum server runs on node %1</source>
        <translation>le serveur de quorum s’exécute sur le nœud %1</translation>
    </message>
    <message>
        <source>if that node fails, both votes are lost: use a third machine</source>
        <translation>si ce nœud tombe en panne, les deux votes sont perdus&#xa0;: utilisez une troisième machine</translation>
    </message>
    <message>
        <source>no node has the ID %1</source>
        <translation>aucun nœud n’a l’ID %1</translation>
    </message>
    <message>
        <source>if this file is for Proxmox VE: its nodes fence themselves when they lose quorum, and with two_node they never lose it</source>
        <translation>si ce fichier est destiné à Proxmox VE&#xa0;: ses nœuds se réinitialisent quand ils perdent le quorum, et avec two_node ils ne le perdent jamais</translation>
    </message>
    <message>
        <source>corosync ignores two_node when auto_tie_breaker is set</source>
        <translation>corosync ignore two_node quand auto_tie_breaker est activé</translation>
    </message>
    <message>
        <source>two_node is set with more than two nodes</source>
        <translation>two_node est activé avec plus de deux nœuds</translation>
    </message>
    <message>
        <source>two parts of the cluster can have quorum at the same time</source>
        <translation>deux partitions du cluster peuvent avoir le quorum en même temps</translation>
    </message>
    <message>
        <source>expected_votes is %1, but the cluster has %2 votes</source>
        <translation>expected_votes vaut %1, mais le cluster a %2 votes</translation>
    </message>
    <message>
        <source>quorum requires %1 votes, but the cluster has %2: check expected_votes and quorum_votes</source>
        <translation>le quorum exige %1 votes, mais le cluster en a %2&#xa0;: vérifiez expected_votes et quorum_votes</translation>
    </message>
    <message>
        <source>the cluster has no quorum after its next start</source>
        <translation>le cluster n’aura pas le quorum après son prochain démarrage</translation>
    </message>
    <message>
        <source>with an odd number of votes, auto_tie_breaker and last_man_standing require wait_for_all</source>
        <translation>avec un nombre impair de votes, auto_tie_breaker et last_man_standing exigent wait_for_all</translation>
    </message>
    <message>
        <source>without a nodelist, quorum requires expected_votes</source>
        <translation>sans nodelist, quorum exige expected_votes</translation>
    </message>
    <message>
        <source>%1 must be %2 or a number, not “%3”</source>
        <translation>%1 doit valoir %2 ou un nombre, et non «&#xa0;%3&#xa0;»</translation>
    </message>
    <message>
        <source>%1 must be a number from %2 to %3, not “%4”</source>
        <translation>%1 doit être un nombre de %2 à %3, et non «&#xa0;%4&#xa0;»</translation>
    </message>
    <message>
        <source>“%1” is not a valid key</source>
        <translation>«&#xa0;%1&#xa0;» n’est pas une clé valide</translation>
    </message>
    <message>
        <source>replace this no-break space with a plain space</source>
        <translation>remplacez cette espace insécable par une espace ordinaire</translation>
    </message>
    <message>
        <source>logger_subsys requires subsys</source>
        <translation>logger_subsys exige subsys</translation>
    </message>
    <message>
        <source>if this file is for Proxmox VE, pvecm and the web interface cannot read it</source>
        <translation>si ce fichier est destiné à Proxmox VE, pvecm et l’interface web ne peuvent pas le lire</translation>
    </message>
    <message>
        <source>Proxmox VE requires “%1: VALUE”, with a space after the colon and none in the value</source>
        <translation>Proxmox VE exige une espace après le deux-points qui suit %1, et aucune dans la valeur</translation>
    </message>
    <message>
        <source>Proxmox VE requires a space before “{”</source>
        <translation>Proxmox VE exige une espace avant «&#xa0;{&#xa0;»</translation>
    </message>
    <message>
        <source>Proxmox VE allows only one section %1 here</source>
        <translation>Proxmox VE n’autorise qu’une section %1 ici</translation>
    </message>
    <message>
        <source>%1 is larger than the limit of %2.</source>
        <translation>%1 dépasse la limite de %2.</translation>
    </message>
    <message>
        <source>check a cluster.conf or corosync.conf off line</source>
        <translation>vérifier hors ligne un cluster.conf ou un corosync.conf</translation>
    </message>
    <message>
        <source>--corosync takes a version such as 2.4 or 3.1</source>
        <translation>--corosync attend une version telle que 2.4 ou 3.1</translation>
    </message>
    <message>
        <source>--stack takes pacemaker or pve</source>
        <translation>--stack attend pacemaker ou pve</translation>
    </message>
    <message>
        <source>this is neither a cluster.conf (XML) nor a corosync.conf</source>
        <translation>ce n’est ni un cluster.conf (XML) ni un corosync.conf</translation>
    </message>
    <message>
        <source>to check a DRBD file, run “binomectl parse drbd-conf FILE”</source>
        <translation>pour vérifier un fichier DRBD, lancez «&#xa0;binomectl parse drbd-conf FICHIER&#xa0;»</translation>
    </message>
    <message>
        <source>%1 expects the output of: %2</source>
        <translation>%1 attend la sortie de&#xa0;: %2</translation>
    </message>
    <message>
        <source>binomectl-parse(1) describes the input of %1</source>
        <translation>binomectl-parse(1) décrit l’entrée de %1</translation>
    </message>
    <message>
        <source>at most %1 rows</source>
        <translation>au plus %1 lignes</translation>
    </message>
    <message>
        <source>at most %1 levels of nesting</source>
        <translation>au plus %1 niveaux d’imbrication</translation>
    </message>
    <message>
        <source>at most %1 nodes</source>
        <translation>au plus %1 nœuds</translation>
    </message>
    <message>
        <source>another address or port: resource %1 already uses %2</source>
        <translation>une autre adresse ou un autre port&#xa0;: la ressource %1 utilise déjà %2</translation>
    </message>
    <message>
        <source>at most %1 options and sections</source>
        <translation>au plus %1 options et sections</translation>
    </message>
    <message>
        <source>at most %1 includes, nested at most %2 levels deep</source>
        <translation>au plus %1 inclusions, imbriquées sur %2 niveaux au maximum</translation>
    </message>
    <message>
        <source>a file of at most %1</source>
        <translation>un fichier d’au plus %1</translation>
    </message>
    <message>
        <source>a word of at most %1</source>
        <translation>un mot d’au plus %1</translation>
    </message>
    <message>
        <source>XML tags of at most %1</source>
        <translation>des balises XML d’au plus %1</translation>
    </message>
    <message>
        <source>The running corosync.conf has not been read yet. Try again</source>
        <translation>Le corosync.conf en service n’a pas encore été lu. Réessayez</translation>
    </message>
    <message>
        <source>%1 is a member with node ID %2, which the new nodelist does not have. Stop the cluster on that node first</source>
        <translation>%1 est membre avec l’ID de nœud %2, absent de la nouvelle nodelist. Arrêtez d’abord le cluster sur ce nœud</translation>
    </message>
    <message>
        <source>%1 is a member but is unreachable from here, so the nodes would run different files. Reconnect to it first</source>
        <translation>%1 est membre mais injoignable d’ici&#xa0;: les nœuds utiliseraient des fichiers différents. Rétablissez d’abord la connexion</translation>
    </message>
    <message>
        <source>The link status of %1 is unknown, so no link can be removed. Check “corosync-cfgtool -s” there</source>
        <translation>L’état des liens de %1 est inconnu&#xa0;: aucun lien ne peut être retiré. Vérifiez «&#xa0;corosync-cfgtool -s&#xa0;» sur ce nœud</translation>
    </message>
    <message>
        <source>This file would split the cluster: it keeps no link that is connected on %1. Keep a connected link</source>
        <translation>Ce fichier partitionnerait le cluster&#xa0;: il ne conserve aucun lien connecté sur %1. Conservez un lien connecté</translation>
    </message>
    <message>
        <source>corosync-qdevice is still running and fails when its section is removed. Stop it on all nodes first</source>
        <translation>corosync-qdevice est encore en service et échoue quand sa section est retirée. Arrêtez-le d’abord sur tous les nœuds</translation>
    </message>
    <message>
        <source>%1 (restart %2 afterwards)</source>
        <translation>%1 (redémarrer ensuite %2)</translation>
    </message>
    <message>
        <source>%1 did not report its corosync version</source>
        <translation>%1 n’a pas indiqué sa version de corosync</translation>
    </message>
    <message>
        <source>The file is not valid for corosync %1 on %2: %3</source>
        <translation>Le fichier n’est pas valide pour corosync %1 sur %2&#xa0;: %3</translation>
    </message>
    <message>
        <source>SBD would reset %1: the sync_timeout of the quorum device (%2 s) exceeds SBD_WATCHDOG_TIMEOUT (%3 s). Raise the watchdog timeout first</source>
        <translation>SBD réinitialiserait %1&#xa0;: le sync_timeout du QDevice (%2 s) dépasse SBD_WATCHDOG_TIMEOUT (%3 s). Augmentez d’abord le délai du watchdog</translation>
    </message>
    <message>
        <source>corosync on %1 has not loaded the change of %2. Check “journalctl -u corosync” there</source>
        <translation>corosync sur %1 n’a pas chargé la modification de %2. Consultez «&#xa0;journalctl -u corosync&#xa0;» sur ce nœud</translation>
    </message>
    <message>
        <source>Check that corosync on %1 has loaded the changes</source>
        <translation>Vérifier que corosync sur %1 a chargé les modifications</translation>
    </message>
    <message>
        <source>The cluster is split: %1 no longer lists %2 as a member</source>
        <translation>Le cluster est partitionné&#xa0;: %1 ne compte plus %2 parmi les membres</translation>
    </message>
    <message>
        <source>%1 counts %2 votes instead of %3</source>
        <translation>%1 compte %2 votes au lieu de %3</translation>
    </message>
    <message>
        <source>%1 has no quorum</source>
        <translation>%1 n’a pas le quorum</translation>
    </message>
    <message>
        <source>The new link %1 is not connected on %2. Check its addresses and its network</source>
        <translation>Le nouveau lien %1 n’est pas connecté sur %2. Vérifiez ses adresses et son réseau</translation>
    </message>
    <message>
        <source>Check the members and votes on each node</source>
        <translation>Vérifier les membres et les votes sur chaque nœud</translation>
    </message>
    <message>
        <source>Members and votes were not checked</source>
        <translation>Les membres et les votes n’ont pas été vérifiés</translation>
    </message>
    <message>
        <source>%1 differs between %2 and %3, so they could not communicate. Copy the same key to all nodes</source>
        <translation>%1 diffère entre %2 et %3, qui ne pourraient donc pas communiquer. Copiez la même clé sur tous les nœuds</translation>
    </message>
    <message>
        <source>Check the corosync version, key and SBD on each node</source>
        <translation>Vérifier la version de corosync, la clé et SBD sur chaque nœud</translation>
    </message>
    <message>
        <source>Test the new file with corosync on %1</source>
        <translation>Tester le nouveau fichier avec corosync sur %1</translation>
    </message>
    <message>
        <source>when the replication schedule “%1” is due</source>
        <translation>quand la planification de réplication «&#xa0;%1&#xa0;» arrive à échéance</translation>
    </message>
    <message>
        <source>the replica is %1 old, with schedule %2</source>
        <translation>le réplica date de %1, pour une planification %2</translation>
    </message>
    <message>
        <source>replication failed</source>
        <translation>la réplication a échoué</translation>
    </message>
    <message>
        <source>replication failed: %1</source>
        <translation>la réplication a échoué&#xa0;: %1</translation>
    </message>
    <message>
        <source>the replica is %1 old; %2</source>
        <translation>le réplica date de %1&#xa0;; %2</translation>
    </message>
    <message>
        <source>the first replication is still running</source>
        <translation>la première réplication est encore en cours</translation>
    </message>
    <message>
        <source>the first replication has not completed</source>
        <translation>la première réplication n’est pas terminée</translation>
    </message>
    <message numerus="yes">
        <source>%n guest(s) replicated on schedule</source>
        <translation>
            <numerusform>%n VM répliquée selon sa planification</numerusform>
            <numerusform>%n VM répliquées selon leur planification</numerusform>
        </translation>
    </message>
    <message>
        <source>the oldest replica is %1 old</source>
        <translation>le plus ancien réplica date de %1</translation>
    </message>
    <message>
        <source>the oldest replica is %1 old; local disks without a replica: %2</source>
        <translation>le plus ancien réplica date de %1&#xa0;; disques locaux sans réplica&#xa0;: %2</translation>
    </message>
    <message>
        <source>No replica yet: %1</source>
        <translation>Pas encore de réplica&#xa0;: %1</translation>
    </message>
    <message>
        <source>Replication disabled: %1</source>
        <translation>Réplication désactivée&#xa0;: %1</translation>
    </message>
    <message>
        <source>Replication overdue: %1</source>
        <translation>Réplication en retard&#xa0;: %1</translation>
    </message>
    <message>
        <source>Replication failed: %1</source>
        <translation>Échec de la réplication&#xa0;: %1</translation>
    </message>
    <message>
        <source>Replication unknown: %1</source>
        <translation>État de la réplication inconnu&#xa0;: %1</translation>
    </message>
    <message>
        <source>the replica is %1 old, and its job is disabled</source>
        <translation>le réplica date de %1, et sa tâche est désactivée</translation>
    </message>
    <message>
        <source>its replication job is disabled</source>
        <translation>sa tâche de réplication est désactivée</translation>
    </message>
    <message>
        <source>%1 has no replica of its disks: %2</source>
        <translation>%1 n’a pas de réplica de ses disques&#xa0;: %2</translation>
    </message>
    <message>
        <source>restart on %1 with old data: %2</source>
        <translation>redémarrage sur %1 avec des données anciennes&#xa0;: %2</translation>
    </message>
    <message>
        <source>%1 is not running on %2</source>
        <translation>%1 ne tourne pas sur %2</translation>
    </message>
    <message>
        <source>pve-ha-lrm on %1 has not reported for %2</source>
        <translation>pve-ha-lrm sur %1 n’a pas écrit son état depuis %2</translation>
    </message>
    <message>
        <source>pve-ha-lrm on %1 has lost its lock</source>
        <translation>pve-ha-lrm sur %1 a perdu son verrou</translation>
    </message>
    <message>
        <source>pve-ha-lrm on %1 is in mode “%2”</source>
        <translation>pve-ha-lrm sur %1 est en mode «&#xa0;%2&#xa0;»</translation>
    </message>
    <message>
        <source>no pve-ha-crm is active as HA manager</source>
        <translation>aucun pve-ha-crm n’est actif comme gestionnaire HA</translation>
    </message>
    <message>
        <source>whether pve-ha-lrm is running on %1</source>
        <translation>si pve-ha-lrm tourne sur %1</translation>
    </message>
    <message>
        <source>the HA manager is idle: no guest is under HA</source>
        <translation>le gestionnaire HA est inactif&#xa0;: aucune VM n’est sous HA</translation>
    </message>
    <message>
        <source>the HA manager does not count %1 as online</source>
        <translation>le gestionnaire HA ne considère pas %1 comme en ligne</translation>
    </message>
    <message>
        <source>the HA services are running on %1</source>
        <translation>les services HA tournent sur %1</translation>
    </message>
    <message>
        <source>%1 is moving from %2 to %3</source>
        <translation>%1 est en cours de déplacement de %2 vers %3</translation>
    </message>
    <message>
        <source>%1 is in state “%2” on %3</source>
        <translation>%1 est dans l’état «&#xa0;%2&#xa0;» sur %3</translation>
    </message>
    <message>
        <source>%1 is starting on %2</source>
        <translation>%1 démarre sur %2</translation>
    </message>
    <message>
        <source>not known: whether the HA manager works</source>
        <translation>inconnu&#xa0;: si le gestionnaire HA fonctionne</translation>
    </message>
    <message>
        <source>Moving %1 to %2 failed</source>
        <translation>Le déplacement de %1 vers %2 a échoué</translation>
    </message>
    <message>
        <source>%1 failed to start on %2</source>
        <translation>Le démarrage de %1 sur %2 a échoué</translation>
    </message>
    <message>
        <source>The HA manager has not reached the expected state (%1)</source>
        <translation>Le gestionnaire HA n’a pas atteint l’état attendu (%1)</translation>
    </message>
    <message>
        <source>HA cannot continue until this is fixed: %1</source>
        <translation>La HA ne peut pas continuer tant que ce problème subsiste&#xa0;: %1</translation>
    </message>
    <message>
        <source>of its replicated disks only the changes are sent: %1</source>
        <translation>pour ses disques répliqués, seules les modifications sont envoyées&#xa0;: %1</translation>
    </message>
    <message>
        <source>If %1 has not shut down after 60 s, the command fails</source>
        <translation>Si %1 ne s’est pas arrêté après 60 s, la commande échoue</translation>
    </message>
    <message>
        <source>If %1 has not shut down after 60 s, HA powers it off, and unsaved data is lost</source>
        <translation>Si %1 ne s’est pas arrêtée après 60 s, la HA l’éteint, et les données non enregistrées sont perdues</translation>
    </message>
    <message>
        <source>HA would move %1 straight back, because group %3 prefers %2. Change its priorities or set nofailback</source>
        <translation>La HA ramènerait aussitôt %1, car le groupe %3 préfère %2. Modifiez ses priorités ou activez nofailback</translation>
    </message>
    <message>
        <source>HA would move %1 straight back, because rule %3 prefers %2. Change its priorities or disable failback</source>
        <translation>La HA ramènerait aussitôt %1, car la règle %3 préfère %2. Modifiez ses priorités ou désactivez failback</translation>
    </message>
    <message>
        <source>Shut down and restarted on %1: %2</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>Arrêt puis redémarrage sur %1&#xa0;: %2</translation>
    </message>
    <message>
        <source>%1 is an HA resource in state “ignored”. To manage it again, run: ha-manager set %2 --state started</source>
        <translation>%1 est une ressource HA dans l’état «&#xa0;ignored&#xa0;». Pour la gérer de nouveau, lancez&#xa0;: ha-manager set %2 --state started</translation>
    </message>
    <message>
        <source>%1 is removed from HA rule %2. Adding the guest again does not restore that</source>
        <translation>%1 est retirée de la règle HA %2. La remettre sous HA ne l’y replace pas</translation>
    </message>
    <message>
        <source>%1 is removed from HA group %2. Adding the guest again does not restore that</source>
        <translation>%1 est retirée du groupe HA %2. La remettre sous HA ne l’y replace pas</translation>
    </message>
    <message>
        <source>HA rule %2 is deleted, because %1 is its only resource. Adding the guest again does not restore it</source>
        <translation>La règle HA %2 est supprimée, car %1 en est la seule ressource. Remettre la VM sous HA ne la rétablit pas</translation>
    </message>
    <message>
        <source>HA rules keep these guests running on %1: %2</source>
        <translation>Des règles HA maintiennent ces VM en marche sur %1&#xa0;: %2</translation>
    </message>
    <message>
        <source>These guests return to %1: %2</source>
        <translation>Ces VM reviennent sur %1&#xa0;: %2</translation>
    </message>
    <message>
        <source>Down until %1 is back, as HA leaves them where they are: %3</source>
        <translation>À l’arrêt jusqu’au retour de %1, car la HA les laisse en place&#xa0;: %3</translation>
    </message>
    <message>
        <source>%1 starts from its replica and loses the changes since the last replication. Migrate it first to keep them</source>
        <translation>%1 démarre depuis son réplica et perd les modifications faites depuis la dernière réplication. Migrez-la d’abord pour les conserver</translation>
    </message>
    <message>
        <source>Shut down, and HA cannot start them on %1: %2</source>
        <translation>Arrêt, sans que la HA puisse les démarrer sur %1&#xa0;: %2</translation>
    </message>
    <message>
        <source>Shut down, and started on %1 about 2 minutes later: %2</source>
        <translation>Arrêt, puis démarrage sur %1 environ 2 minutes plus tard&#xa0;: %2</translation>
    </message>
    <message>
        <source>With shutdown policy “migrate”, %1 would wait forever for guests that HA rules keep there. Stop them first: %2</source>
        <translation>Avec la politique d’arrêt «&#xa0;migrate&#xa0;», %1 attendrait indéfiniment les VM que des règles HA y retiennent. Arrêtez-les d’abord&#xa0;: %2</translation>
    </message>
    <message>
        <source>The HA shutdown policy is “%1”. To avoid an outage of VMs, put %2 into maintenance first</source>
        <translation>La politique d’arrêt HA est «&#xa0;%1&#xa0;». Pour éviter une interruption des VM, mettez d’abord %2 en maintenance</translation>
    </message>
    <message>
        <source>Wait until the HA guests of %1 are running</source>
        <translation>Attendre que les VM sous HA de %1 soient en marche</translation>
    </message>
    <message>
        <source>The login on %1 may not read /etc/pve, so the state of the cluster is unknown. Log in as root, or allow this user to use sudo</source>
        <translation>Le compte utilisé sur %1 ne peut pas lire /etc/pve&#xa0;: l’état du cluster est inconnu. Connectez-vous en root, ou autorisez ce compte à utiliser sudo</translation>
    </message>
    <message>
        <source>HA cannot recover guests on %1: %2</source>
        <translation>La HA ne peut pas relancer de VM sur %1&#xa0;: %2</translation>
    </message>
    <message>
        <source>The HA manager is not active. It needs quorum and a running pve-ha-crm</source>
        <translation>Le gestionnaire HA n’est pas actif. Il lui faut le quorum et un pve-ha-crm en marche</translation>
    </message>
    <message>
        <source>HA would not carry out the command: %1</source>
        <translation>La HA n’exécuterait pas la commande&#xa0;: %1</translation>
    </message>
    <message>
        <source>Containers are shut down and restart on %1: %2</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>Les conteneurs sont arrêtés puis redémarrent sur %1&#xa0;: %2</translation>
    </message>
    <message>
        <source>%2 has a replica of the disks of %1, so only the changes are sent</source>
        <translation>%2 a un réplica des disques de %1&#xa0;: seules les modifications sont envoyées</translation>
    </message>
    <message>
        <source>Guests with a disk on %1 may be slower meanwhile</source>
        <translation>Les VM qui ont un disque sur %1 peuvent ralentir pendant l’opération</translation>
    </message>
    <message>
        <source>No failover to %1</source>
        <translation>Pas de bascule vers %1</translation>
    </message>
    <message>
        <source>failed</source>
        <translation>en échec</translation>
    </message>
    <message>
        <source>in an unknown state</source>
        <translation>dans un état inconnu</translation>
    </message>
    <message>
        <source>%1 is not seen as a member</source>
        <translation>%1 n’apparaît pas parmi les membres</translation>
    </message>
    <message>
        <source>%1 is still a member</source>
        <translation>%1 est toujours membre</translation>
    </message>
    <message>
        <source>%1 does not report its votes</source>
        <translation>%1 n’indique pas ses votes</translation>
    </message>
    <message>
        <source>the vote count on %1 is %2 instead of %3</source>
        <translation>le nombre de votes sur %1 est de %2 au lieu de %3</translation>
    </message>
    <message numerus="yes">
        <source>%n more difference(s)</source>
        <translation>
            <numerusform>%n autre écart</numerusform>
            <numerusform>%n autres écarts</numerusform>
        </translation>
    </message>
    <message>
        <source>All steps ran, but the cluster is not in the predicted state: %1</source>
        <translation>Toutes les étapes ont été exécutées, mais le cluster n’est pas dans l’état prévu&#xa0;: %1</translation>
    </message>
    <message>
        <source>not predicted</source>
        <translation>non prévu</translation>
    </message>
    <message>
        <source>not running</source>
        <translation>à l’arrêt</translation>
    </message>
    <message numerus="yes">
        <source>%n other guest(s)</source>
        <translation>
            <numerusform>%n autre VM</numerusform>
            <numerusform>%n autres VM</numerusform>
        </translation>
    </message>
    <message>
        <source>neither stopped nor started</source>
        <translation>ni arrêt ni démarrage</translation>
    </message>
    <message>
        <source>no member</source>
        <translation>aucun membre</translation>
    </message>
    <message>
        <source>%1 (not predicted: %2)</source>
        <translation>%1 (non prévu&#xa0;: %2)</translation>
    </message>
    <message>
        <source>running on either node</source>
        <translation>en marche sur l’un des nœuds</translation>
    </message>
    <message>
        <source>Members</source>
        <translation>Membres</translation>
    </message>
    <message>
        <source>Votes</source>
        <translation>Votes</translation>
    </message>
    <message>
        <source>%1 (quorum needs %2)</source>
        <translation>%1 (quorum à %2)</translation>
    </message>
    <message>
        <source>Expected end state:</source>
        <translation>État final attendu&#xa0;:</translation>
    </message>
    <message>
        <source>fence loop: the fenced node reboots and fences the other; keep one node powered off until the link is repaired</source>
        <translation>boucle de fencing&#xa0;: le nœud fencé redémarre et fence l’autre&#xa0;; laissez un nœud éteint jusqu’à la réparation du lien</translation>
    </message>
    <message>
        <source>whether the VMs fit on %1: it has %2 free, and %3 uses %4</source>
        <translation>si les VM tiennent sur %1&#xa0;: il lui reste %2, et %3 utilise %4</translation>
    </message>
    <message numerus="yes">
        <source>%1 and %n more</source>
        <translation>
            <numerusform>%1 et %n autre</numerusform>
            <numerusform>%1 et %n autres</numerusform>
        </translation>
    </message>
    <message>
        <source>Down until the node is back: %1</source>
        <translation>Arrêt jusqu’au retour du nœud&#xa0;: %1</translation>
    </message>
    <message>
        <source>Down until the saved copy is restored or dropped: %1</source>
        <translation>Arrêt jusqu’à la restauration ou l’abandon de la copie sauvegardée&#xa0;: %1</translation>
    </message>
    <message>
        <source>Restarted: %1</source>
        <translation>Redémarrage&#xa0;: %1</translation>
    </message>
    <message>
        <source>Restarted on %2: %1</source>
        <translation>Redémarrage sur %2&#xa0;: %1</translation>
    </message>
    <message>
        <source>%1 (down for about %2 to %3)</source>
        <translation>%1 (coupure de %2 à %3 environ)</translation>
    </message>
    <message>
        <source>Migrated live to %2, without an outage: %1</source>
        <translation>Migration à chaud vers %2, sans coupure&#xa0;: %1</translation>
    </message>
    <message>
        <source>HA may start or move: %1</source>
        <translation>La HA peut démarrer ou déplacer&#xa0;: %1</translation>
    </message>
    <message>
        <source>%1. %2</source>
        <translation>%1. %2</translation>
    </message>
    <message>
        <source>The effect on other resources is not predicted</source>
        <translation>L’effet sur les autres ressources n’est pas prévu</translation>
    </message>
    <message>
        <source>No running guest is affected</source>
        <translation>Aucune VM en marche n’est touchée</translation>
    </message>
    <message>
        <source>HA starts the guests that are down</source>
        <translation>La HA démarre les VM à l’arrêt</translation>
    </message>
    <message>
        <source>This user may not read the cluster configuration. Log in as root, or turn on sudo.</source>
        <translation>Cet utilisateur n’a pas le droit de lire la configuration du cluster. Connectez-vous en root, ou activez sudo.</translation>
    </message>
    <message>
        <source>Pacemaker rejects this change as invalid for the CIB&apos;s schema. Check it with crm_verify, or update it with cibadmin --upgrade.</source>
        <translation>Pacemaker rejette cette modification, non conforme au schéma de la CIB. Vérifiez la CIB avec crm_verify, ou mettez-la à niveau avec cibadmin --upgrade.</translation>
    </message>
    <message>
        <source>%1 is in standby, also after a restart: no resource starts there until somebody ends it</source>
        <translation>%1 est en standby, même après un redémarrage&#xa0;: aucune ressource n’y démarre tant que le standby n’est pas levé</translation>
    </message>
    <message>
        <source>Pacemaker changes its decision for %1 at its next recheck. The plan shows the worse of the two outcomes.</source>
        <translation>Pacemaker reverra sa décision pour %1 à son prochain contrôle périodique. Le plan montre la pire des deux issues.</translation>
    </message>
    <message>
        <source>Restarted, with an outage: %1</source>
        <translation>Redémarrage, avec coupure&#xa0;: %1</translation>
    </message>
    <message>
        <source>%1 is still in standby or in maintenance mode</source>
        <translation>%1 est toujours en standby ou en mode maintenance</translation>
    </message>
    <message>
        <source>Standby demotes %1, so resources that depend on it cannot migrate live. Move them first to avoid their outage.</source>
        <translation>Le standby rétrograde %1&#xa0;: les ressources qui en dépendent ne peuvent pas migrer à chaud. Déplacez-les d’abord pour éviter la coupure.</translation>
    </message>
    <message>
        <source>%1 is already in standby</source>
        <translation>%1 est déjà en standby</translation>
    </message>
    <message>
        <source>%1 is neither in standby nor in maintenance mode</source>
        <translation>%1 n’est ni en standby ni en mode maintenance</translation>
    </message>
    <message>
        <source>%1 is in standby</source>
        <translation>%1 est en standby</translation>
    </message>
    <message>
        <source>%1 is in maintenance mode</source>
        <translation>%1 est en mode maintenance</translation>
    </message>
    <message>
        <source>Put %1 into standby</source>
        <translation>Mettre %1 en standby</translation>
    </message>
    <message>
        <source>End standby or maintenance on %1</source>
        <translation>Sortir %1 du standby ou de la maintenance</translation>
    </message>
    <message>
        <source>%1: since %2, still down</source>
        <translation>%1&#xa0;: depuis %2, encore à l’arrêt</translation>
    </message>
    <message>
        <source>%1: from %2 to %3 (%4)</source>
        <translation>%1&#xa0;: de %2 à %3 (%4)</translation>
    </message>
    <message>
        <source>Incident on the cluster %1</source>
        <translation>Incident sur le cluster %1</translation>
    </message>
    <message>
        <source>From %1 to %2 (%3)</source>
        <translation>Du %1 au %2 (%3)</translation>
    </message>
    <message>
        <source>No guest was down.</source>
        <translation>Aucune VM n’a été à l’arrêt.</translation>
    </message>
    <message>
        <source>Guests down:</source>
        <translation>VM à l’arrêt&#xa0;:</translation>
    </message>
    <message>
        <source>Events:</source>
        <translation>Événements&#xa0;:</translation>
    </message>
</context>
<context>
    <name>Gui::AboutDialog</name>
    <message>
        <source>this program</source>
        <translation>ce programme</translation>
    </message>
    <message>
        <source>windows, files, network and the store of the journal</source>
        <translation>fenêtres, fichiers, réseau et dépôt du journal</translation>
    </message>
    <message>
        <source>SSH to the machines</source>
        <translation>SSH vers les machines</translation>
    </message>
    <message>
        <source>IPMI to the BMCs</source>
        <translation>IPMI vers les cartes IPMI</translation>
    </message>
    <message>
        <source>cryptography of SSH and IPMI</source>
        <translation>cryptographie de SSH et d’IPMI</translation>
    </message>
    <message>
        <source>the files of the journal and history</source>
        <translation>les fichiers du journal et de l’historique</translation>
    </message>
    <message>
        <source>the editor of cluster.conf</source>
        <translation>l’éditeur de cluster.conf</translation>
    </message>
    <message>
        <source>curves</source>
        <translation>courbes</translation>
    </message>
    <message>
        <source>passwords in the system&apos;s keychain (not on Windows)</source>
        <translation>mots de passe dans le trousseau du système (hors Windows)</translation>
    </message>
    <message>
        <source>results and errors</source>
        <translation>résultats et erreurs</translation>
    </message>
    <message>
        <source>About Binôme</source>
        <translation>À propos de Binôme</translation>
    </message>
    <message>
        <source>What the program is made of</source>
        <translation>Ce dont le programme est fait</translation>
    </message>
    <message>
        <source>Text of the licence</source>
        <translation>Texte de la licence</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>Fermer</translation>
    </message>
    <message>
        <source>%1: %2. Licence: %3</source>
        <translation>%1&#xa0;: %2. Licence&#xa0;: %3</translation>
    </message>
    <message>
        <source>Binôme %1
Console for two-node high-availability clusters.
Free software under the GNU GPL, version 3 or later. It looks for newer versions only if you want it, and tells nobody anything.</source>
        <translation>Binôme %1
Console pour les clusters haute disponibilité à deux nœuds.
Logiciel libre sous GNU GPL, version 3 ou ultérieure. Il ne cherche de version plus récente que si vous le voulez, et n’envoie rien à personne.</translation>
    </message>
    <message>
        <source>part of Qt, carried by the program for Windows</source>
        <translation>partie de Qt, dans le programme pour Windows</translation>
    </message>
    <message>
        <source>Smaller parts of Qt</source>
        <translation>Petites parties de Qt</translation>
    </message>
    <message>
        <source>start, files and threads of the program for Windows</source>
        <translation>démarrage, fichiers et threads du programme pour Windows</translation>
    </message>
</context>
<context>
    <name>Gui::ActionCenter</name>
    <message>
        <source>No cluster is open.</source>
        <translation>Aucun cluster n’est ouvert.</translation>
    </message>
    <message>
        <source>What is shown here is not live: nothing can be changed from it.</source>
        <translation>Ce qui est montré ici n’est pas en direct&#xa0;: rien ne peut en être modifié.</translation>
    </message>
    <message>
        <source>You are an observer of this cluster: choose another role in the menu Actions.</source>
        <translation>Vous êtes observateur de ce cluster&#xa0;: choisir un autre rôle dans le menu Actions.</translation>
    </message>
    <message>
        <source>An action is running</source>
        <translation>Une action est en cours</translation>
    </message>
    <message>
        <source>“%1” is not finished.</source>
        <translation>«&#xa0;%1&#xa0;» n’est pas terminé.</translation>
    </message>
    <message>
        <source>Stay</source>
        <translation>Rester</translation>
    </message>
    <message>
        <source>Leave it</source>
        <translation>L’abandonner</translation>
    </message>
    <message>
        <source>What was already sent goes on there; the steps that are left are not sent. What became of it is said when the cluster is opened again.</source>
        <translation>Ce qui est déjà parti continue sur le cluster&#xa0;; les étapes restantes ne partiront pas. À la prochaine ouverture du cluster, le programme dira ce qu’il en est advenu.</translation>
    </message>
</context>
<context>
    <name>Gui::ActionDialog</name>
    <message>
        <source>It was confirmed already.</source>
        <translation>Elle a déjà été confirmée.</translation>
    </message>
    <message>
        <source>OUTPUT</source>
        <translation>SORTIES</translation>
    </message>
    <message>
        <source>What the commands print</source>
        <translation>Ce qu’affichent les commandes</translation>
    </message>
    <message>
        <source>Copy as text</source>
        <translation>Copier en texte</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>Fermer</translation>
    </message>
    <message>
        <source>Show the new plan</source>
        <translation>Montrer le nouveau plan</translation>
    </message>
    <message>
        <source>The cluster has changed since this plan was made</source>
        <translation>Le cluster a changé depuis que ce plan a été établi</translation>
    </message>
    <message>
        <source>The plan changed in between: nothing was sent</source>
        <translation>Le plan a changé entre-temps&#xa0;: rien n’a été envoyé</translation>
    </message>
    <message>
        <source>Look at what is marked as new or gone, then confirm again.</source>
        <translation>Regarder ce qui est marqué comme nouveau ou disparu, puis confirmer de nouveau.</translation>
    </message>
    <message>
        <source>This window may be closed: the action goes on, the status bar brings it back.</source>
        <translation>Cette fenêtre peut être fermée&#xa0;: l’action continue, la barre d’état la ramène.</translation>
    </message>
    <message>
        <source>Plan again</source>
        <translation>Refaire le plan</translation>
    </message>
    <message>
        <source>Stopped since this action: %1.</source>
        <translation>À l’arrêt depuis cette action&#xa0;: %1.</translation>
    </message>
    <message>
        <source>The plan has changed: read it before you confirm.</source>
        <translation>Le plan a changé&#xa0;: le relire avant de confirmer.</translation>
    </message>
    <message>
        <source>The same action would take other steps now.</source>
        <translation>La même action suivrait maintenant d’autres étapes.</translation>
    </message>
    <message>
        <source>Simulating the change…</source>
        <translation>Simulation de la modification…</translation>
    </message>
</context>
<context>
    <name>Gui::ActionFindings</name>
    <message>
        <source>No longer: %1</source>
        <translation>Disparu&#xa0;:&#xa0;%1</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1&#xa0;: %2</translation>
    </message>
    <message>
        <source>new or changed</source>
        <translation>nouveau ou modifié</translation>
    </message>
    <message>
        <source>No objections.</source>
        <translation>Aucune objection.</translation>
    </message>
</context>
<context>
    <name>Gui::ActionList</name>
    <message>
        <source>running, step %1 of %2</source>
        <translation>en cours, étape&#xa0;%1 sur&#xa0;%2</translation>
    </message>
    <message>
        <source>Actions</source>
        <translation>Actions</translation>
    </message>
    <message>
        <source>checking once more before the first step</source>
        <translation>dernier contrôle avant la première étape</translation>
    </message>
    <message>
        <source>No action yet since the program started.</source>
        <translation>Aucune action depuis le démarrage du programme.</translation>
    </message>
    <message>
        <source>Since the program started; the journal has the earlier ones.</source>
        <translation>Depuis le démarrage du programme&#xa0;; le journal garde les précédentes.</translation>
    </message>
</context>
<context>
    <name>Gui::ActionMenus</name>
    <message>
        <source>%1…</source>
        <translation>%1…</translation>
    </message>
    <message>
        <source>Repair…</source>
        <translation>Réparer…</translation>
    </message>
    <message>
        <source>Repair a split brain…</source>
        <translation>Réparer un split-brain…</translation>
    </message>
    <message>
        <source>Select a guest first.</source>
        <translation>Sélectionner d’abord une VM.</translation>
    </message>
    <message>
        <source>Select a node first.</source>
        <translation>Sélectionner d’abord un nœud.</translation>
    </message>
    <message>
        <source>Training cluster</source>
        <translation>Cluster d’entraînement</translation>
    </message>
    <message>
        <source>Console and &amp;logs</source>
        <translation>Console et &amp;journaux</translation>
    </message>
    <message>
        <source>Action unavailable</source>
        <translation>Action indisponible</translation>
    </message>
    <message>
        <source>No DRBD resource is known to be disconnected.</source>
        <translation>Aucune ressource DRBD n’est signalée comme déconnectée.</translation>
    </message>
</context>
<context>
    <name>Gui::ActionSteps</name>
    <message>
        <source>Command</source>
        <translation>Commande</translation>
    </message>
    <message>
        <source>new or changed</source>
        <translation>nouveau ou modifié</translation>
    </message>
    <message>
        <source>No longer: %1</source>
        <translation>Disparu&#xa0;:&#xa0;%1</translation>
    </message>
</context>
<context>
    <name>Gui::ActionText</name>
    <message>
        <source>What was typed is not %1.</source>
        <translation>Ce qui est saisi n’est pas&#xa0;%1.</translation>
    </message>
    <message>
        <source>step %1, %2</source>
        <translation>étape&#xa0;%1,&#xa0;%2</translation>
    </message>
    <message numerus="yes">
        <source>%n step(s)</source>
        <translation>
            <numerusform>%n étape</numerusform>
            <numerusform>%n étapes</numerusform>
        </translation>
    </message>
    <message>
        <source>Touches %1, in %2</source>
        <translation>Concerne %1 · %2</translation>
    </message>
    <message>
        <source>Point of no return: what is sent from here on is not taken back</source>
        <translation>Point de non-retour&#xa0;: à partir d’ici, plus de retour en arrière</translation>
    </message>
    <message>
        <source>Blocked: %1</source>
        <translation>Bloqué&#xa0;:&#xa0;%1</translation>
    </message>
    <message>
        <source>There is nothing to do.</source>
        <translation>Il n’y a rien à faire.</translation>
    </message>
    <message>
        <source>waiting</source>
        <translation>en attente</translation>
    </message>
    <message>
        <source>running</source>
        <translation>en cours</translation>
    </message>
    <message>
        <source>done</source>
        <translation>terminé</translation>
    </message>
    <message>
        <source>failed</source>
        <translation>échec</translation>
    </message>
    <message>
        <source>not confirmed</source>
        <translation>non confirmé</translation>
    </message>
    <message>
        <source>stopped</source>
        <translation>interrompu</translation>
    </message>
    <message>
        <source>%1 of at most %2</source>
        <translation>%1 sur&#xa0;%2 au plus</translation>
    </message>
    <message>
        <source>%1 s</source>
        <translation>%1&#xa0;s</translation>
    </message>
    <message>
        <source>cancelled</source>
        <translation>annulée</translation>
    </message>
    <message>
        <source>refused</source>
        <translation>refusée</translation>
    </message>
    <message>
        <source>end unknown</source>
        <translation>fin inconnue</translation>
    </message>
    <message>
        <source>Not confirmed</source>
        <translation>Non confirmé</translation>
    </message>
    <message>
        <source>Not confirmed: %1</source>
        <translation>Non confirmé&#xa0;:&#xa0;%1</translation>
    </message>
    <message>
        <source>Failed</source>
        <translation>Échec</translation>
    </message>
    <message>
        <source>Failed: %1</source>
        <translation>Échec&#xa0;:&#xa0;%1</translation>
    </message>
    <message>
        <source>Cancelled before the point of no return</source>
        <translation>Annulée avant le point de non-retour</translation>
    </message>
    <message>
        <source>Refused: nothing was sent</source>
        <translation>Refusée&#xa0;: rien n’a été envoyé</translation>
    </message>
    <message>
        <source>How it ended is not known</source>
        <translation>On ne sait pas comment elle s’est terminée</translation>
    </message>
    <message>
        <source>It was sent, and nothing repeats it by itself</source>
        <translation>Elle a été envoyée, et rien ne la renvoie automatiquement</translation>
    </message>
    <message>
        <source>Look at the output below and at %1 before doing it again</source>
        <translation>Regarder les sorties ci-dessous et&#xa0;%1 avant de recommencer</translation>
    </message>
    <message>
        <source>The steps before it stay done, those after it were not sent</source>
        <translation>Les étapes précédentes restent faites, les suivantes n’ont pas été envoyées</translation>
    </message>
    <message>
        <source>The steps that are marked done stay done.</source>
        <translation>Les étapes marquées «&#xa0;terminé&#xa0;» le restent.</translation>
    </message>
    <message>
        <source>Look at %1: what was sent may or may not have worked</source>
        <translation>Regarder&#xa0;%1&#xa0;: ce qui a été envoyé a pu aboutir ou non</translation>
    </message>
    <message>
        <source>Stopped before: %1</source>
        <translation>Arrêtée avant&#xa0;: %1</translation>
    </message>
    <message>
        <source>Enter a reason (kept in the journal).</source>
        <translation>Indiquer un motif (gardé dans le journal).</translation>
    </message>
    <message>
        <source>Done and verified</source>
        <translation>Terminé et vérifié</translation>
    </message>
    <message>
        <source>The cluster was asked again after the last step.</source>
        <translation>Le cluster a été interrogé de nouveau après la dernière étape.</translation>
    </message>
    <message>
        <source>%1 to %2</source>
        <translation>%1 à %2</translation>
    </message>
    <message>
        <source>since %1</source>
        <translation>depuis %1</translation>
    </message>
    <message>
        <source>Type “%1” first.</source>
        <translation>Saisir d’abord «&#xa0;%1&#xa0;».</translation>
    </message>
    <message>
        <source>Done — %1</source>
        <translation>Fait — %1</translation>
    </message>
</context>
<context>
    <name>Gui::Application</name>
    <message>
        <source>Binôme ended unexpectedly the last time. What it knew is in %1; it holds no password, and it was sent to nobody.</source>
        <translation>Binôme s’est arrêté de façon inattendue la dernière fois. Ce qu’il savait est dans %1&#xa0;; ce fichier ne contient aucun mot de passe et n’a été envoyé à personne.</translation>
    </message>
    <message>
        <source>Read the report</source>
        <translation>Lire le rapport</translation>
    </message>
    <message>
        <source>Binôme is open already: its window comes to the front.</source>
        <translation>Binôme est déjà ouvert&#xa0;: sa fenêtre passe au premier plan.</translation>
    </message>
</context>
<context>
    <name>Gui::ApprovalFields</name>
    <message>
        <source>Why? The journal keeps the reason</source>
        <translation>Pourquoi&#xa0;? Le journal garde la raison</translation>
    </message>
    <message>
        <source>To confirm, type “%1”</source>
        <translation>Pour confirmer, saisir «&#xa0;%1&#xa0;»</translation>
    </message>
</context>
<context>
    <name>Gui::BmcView</name>
    <message>
        <source>not judged</source>
        <translation>non jugé</translation>
    </message>
    <message>
        <source>within its limits</source>
        <translation>dans ses limites</translation>
    </message>
    <message>
        <source>warning</source>
        <translation>avertissement</translation>
    </message>
    <message>
        <source>critical</source>
        <translation>critique</translation>
    </message>
    <message>
        <source>%1 after its start</source>
        <translation>%1 après son démarrage</translation>
    </message>
    <message>
        <source>Asking the BMC…</source>
        <translation>Question à la carte IPMI…</translation>
    </message>
    <message>
        <source>Not everything could be read: %1</source>
        <translation>Tout n’a pas pu être lu&#xa0;:&#xa0;%1</translation>
    </message>
    <message>
        <source>BMC of %1</source>
        <translation>Carte IPMI de&#xa0;%1</translation>
    </message>
    <message>
        <source>Sensors</source>
        <translation>Capteurs</translation>
    </message>
    <message>
        <source>Event log</source>
        <translation>Journal d’événements</translation>
    </message>
    <message>
        <source>Sensor</source>
        <translation>Capteur</translation>
    </message>
    <message>
        <source>Kind</source>
        <translation>Type</translation>
    </message>
    <message>
        <source>Reading</source>
        <translation>Mesure</translation>
    </message>
    <message>
        <source>State</source>
        <translation>État</translation>
    </message>
    <message>
        <source>Time</source>
        <translation>Heure</translation>
    </message>
    <message>
        <source>Event</source>
        <translation>Événement</translation>
    </message>
    <message>
        <source>Read again</source>
        <translation>Relire</translation>
    </message>
    <message>
        <source>Copy</source>
        <translation>Copier</translation>
    </message>
    <message>
        <source>Read so far: sensors %1, events %2</source>
        <translation>Lus jusqu’ici&#xa0;: capteurs %1, événements %2</translation>
    </message>
    <message>
        <source>Events read: %1 of %2. Times are those of the BMC&apos;s own clock.</source>
        <translation>Événements lus&#xa0;: %1 sur %2. Les heures sont celles de l’horloge de la carte IPMI.</translation>
    </message>
</context>
<context>
    <name>Gui::CardFacts</name>
    <message>
        <source>frozen</source>
        <translation>gelé</translation>
    </message>
    <message>
        <source>Quorum server</source>
        <translation>Serveur de quorum</translation>
    </message>
    <message>
        <source>Shutting down</source>
        <translation>Arrêt en cours</translation>
    </message>
    <message>
        <source>Powered off</source>
        <translation>Hors tension</translation>
    </message>
    <message>
        <source>Booting</source>
        <translation>Démarrage</translation>
    </message>
    <message>
        <source>Unreachable</source>
        <translation>Injoignable</translation>
    </message>
    <message>
        <source>Online</source>
        <translation>En ligne</translation>
    </message>
    <message>
        <source>No %1 status</source>
        <translation>État %1 inconnu</translation>
    </message>
    <message>
        <source>No quorum</source>
        <translation>Sans quorum</translation>
    </message>
    <message>
        <source>Requested here: %1</source>
        <translation>Demandé d’ici&#xa0;: %1</translation>
    </message>
    <message>
        <source>Last seen: %1</source>
        <translation>Dernier contact&#xa0;: %1</translation>
    </message>
    <message>
        <source>In maintenance</source>
        <translation>En maintenance</translation>
    </message>
    <message>
        <source>%1 is not responding</source>
        <translation>%1 ne répond pas</translation>
    </message>
    <message>
        <source>%1 reports: %2</source>
        <translation>Selon %1&#xa0;: %2</translation>
    </message>
    <message numerus="yes">
        <source>Quorate, %1 of %n vote(s)</source>
        <translation>
            <numerusform>Quorum atteint, %1 vote sur %n</numerusform>
            <numerusform>Quorum atteint, %1 votes sur %n</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>No quorum, %1 of %n vote(s)</source>
        <translation>
            <numerusform>Sans quorum, %1 vote sur %n</numerusform>
            <numerusform>Sans quorum, %1 sur %n votes</numerusform>
        </translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1&#xa0;: %2</translation>
    </message>
    <message>
        <source>Powered on</source>
        <translation>Sous tension</translation>
    </message>
    <message>
        <source>No BMC reading</source>
        <translation>BMC non lu</translation>
    </message>
    <message>
        <source>Power state unknown</source>
        <translation>Alimentation inconnue</translation>
    </message>
    <message>
        <source>running twice</source>
        <translation>active en double</translation>
    </message>
    <message>
        <source>unknown</source>
        <translation>inconnu</translation>
    </message>
    <message>
        <source>from %1</source>
        <translation>depuis %1</translation>
    </message>
    <message>
        <source>migrating to %1</source>
        <translation>migration vers %1</translation>
    </message>
    <message>
        <source>running twice: %1</source>
        <translation>active en double&#xa0;: %1</translation>
    </message>
    <message>
        <source>running on %1</source>
        <translation>en marche sur %1</translation>
    </message>
    <message>
        <source>unknown: its node is unreachable</source>
        <translation>inconnu&#xa0;: son nœud est injoignable</translation>
    </message>
    <message>
        <source>BMC readings differ</source>
        <translation>Relevés BMC divergents</translation>
    </message>
</context>
<context>
    <name>Gui::CardLayout</name>
    <message numerus="yes">
        <source>%n unknown</source>
        <translation>
            <numerusform>%n inconnue</numerusform>
            <numerusform>%n inconnues</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n to check</source>
        <translation>
            <numerusform>%n à vérifier</numerusform>
            <numerusform>%n à vérifier</numerusform>
        </translation>
    </message>
    <message>
        <source>Group %1</source>
        <translation>Groupe %1</translation>
    </message>
    <message numerus="yes">
        <source>%n guest(s)</source>
        <translation>
            <numerusform>%n VM</numerusform>
            <numerusform>%n VM</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n more</source>
        <translation>
            <numerusform>%n autre</numerusform>
            <numerusform>%n autres</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>Gui::CardPainter</name>
    <message>
        <source>HA</source>
        <translation>HA</translation>
    </message>
    <message>
        <source>Power state unknown</source>
        <translation>Alimentation inconnue</translation>
    </message>
    <message>
        <source>Powered on</source>
        <translation>Sous tension</translation>
    </message>
</context>
<context>
    <name>Gui::ClusterDialog</name>
    <message>
        <source>Asking %1 (port %2) what the cluster is made of… %3</source>
        <translation>%1 (port %2)&#xa0;: lecture de la composition du cluster… %3</translation>
    </message>
    <message>
        <source>Add a cluster</source>
        <translation>Ajouter un cluster</translation>
    </message>
    <message>
        <source>Reach one node of the cluster</source>
        <translation>Joindre un nœud du cluster</translation>
    </message>
    <message>
        <source>The peer, the quorum server and the IPMI cards are read from it. Nothing is written.</source>
        <translation>L’autre nœud, le serveur de quorum et les cartes IPMI y sont lus. Rien n’est écrit.</translation>
    </message>
    <message>
        <source>Cluster &amp;name</source>
        <translation>&amp;Nom du cluster</translation>
    </message>
    <message>
        <source>Back</source>
        <translation>Retour</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Annuler</translation>
    </message>
    <message>
        <source>Save and open</source>
        <translation>Enregistrer et ouvrir</translation>
    </message>
    <message>
        <source>My r&amp;ole here</source>
        <translation>Mon rô&amp;le ici</translation>
    </message>
    <message>
        <source>Observer: nothing can be changed</source>
        <translation>Observateur&#xa0;: rien ne peut être modifié</translation>
    </message>
    <message>
        <source>Operator: runs plans</source>
        <translation>Opérateur&#xa0;: exécute des plans</translation>
    </message>
    <message>
        <source>The address is missing.</source>
        <translation>Indiquer l’adresse.</translation>
    </message>
    <message>
        <source>The login is missing.</source>
        <translation>Indiquer le compte.</translation>
    </message>
    <message>
        <source>The name is missing.</source>
        <translation>Indiquer le nom.</translation>
    </message>
    <message>
        <source>A cluster called %1 is known already.</source>
        <translation>Un cluster nommé %1 est déjà connu.</translation>
    </message>
    <message>
        <source>Change the name</source>
        <translation>Changer le nom</translation>
    </message>
    <message>
        <source>Replace</source>
        <translation>Remplacer</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1&#xa0;: %2</translation>
    </message>
    <message>
        <source>Change a cluster</source>
        <translation>Modifier un cluster</translation>
    </message>
    <message>
        <source>How %1 is reached</source>
        <translation>Comment joindre %1</translation>
    </message>
    <message>
        <source>The cluster itself is not touched. If it is open, it is connected anew.</source>
        <translation>Le cluster lui-même n’est pas touché. S’il est ouvert, il est reconnecté.</translation>
    </message>
    <message>
        <source>Save</source>
        <translation>Enregistrer</translation>
    </message>
    <message>
        <source>Its journal and its curves are kept under this name.</source>
        <translation>Son journal et ses courbes sont gardés sous ce nom.</translation>
    </message>
    <message>
        <source>Ask the &amp;IPMI cards from this computer</source>
        <translation>Interroger les cartes &amp;IPMI depuis ce poste</translation>
    </message>
    <message>
        <source>Off where their network is closed to it: the nodes ask them then.</source>
        <translation>À décocher si leur réseau lui est fermé&#xa0;: les nœuds les interrogent alors.</translation>
    </message>
    <message>
        <source>Connect</source>
        <translation>Se connecter</translation>
    </message>
    <message>
        <source>Administrator: may also override a safety block, with a reason</source>
        <translation>Administrateur&#xa0;: peut aussi lever un blocage de sécurité, avec un motif</translation>
    </message>
    <message>
        <source>Replacing it deletes how its machines are reached. If it is another cluster, give this one another name.</source>
        <translation>Le remplacer efface la façon de joindre ses machines. Si c’est un autre cluster, donnez un autre nom à celui-ci.</translation>
    </message>
    <message>
        <source>This is what was found</source>
        <translation>Voici ce qui a été trouvé</translation>
    </message>
    <message>
        <source>Check it before the first connection to each machine. Nothing was changed there.</source>
        <translation>À vérifier avant la première connexion à chaque machine. Rien n’y a été modifié.</translation>
    </message>
</context>
<context>
    <name>Gui::ClusterPage</name>
    <message>
        <source>Change the time range</source>
        <translation>Changer la période affichée</translation>
    </message>
</context>
<context>
    <name>Gui::CommandPalette</name>
    <message>
        <source>Commands</source>
        <translation>Commandes</translation>
    </message>
    <message>
        <source>Type a command, in either language</source>
        <translation>Saisir une commande, en français ou en anglais</translation>
    </message>
    <message>
        <source>Commands found</source>
        <translation>Commandes trouvées</translation>
    </message>
</context>
<context>
    <name>Gui::ConfActivation</name>
    <message>
        <source>%1 was not read yet.</source>
        <translation>%1 n’a pas encore été lu.</translation>
    </message>
    <message>
        <source>This is a recording: nothing can be done to the cluster.</source>
        <translation>C’est un enregistrement&#xa0;: rien ne peut être fait sur le cluster.</translation>
    </message>
    <message>
        <source>This file cannot be edited here.</source>
        <translation>Ce fichier ne peut pas être modifié ici.</translation>
    </message>
    <message>
        <source>Somebody else changed the file since it was opened: look at theirs first.</source>
        <translation>Quelqu’un d’autre a changé le fichier depuis son ouverture&#xa0;: regarder d’abord sa version.</translation>
    </message>
    <message>
        <source>Nothing was changed.</source>
        <translation>Rien n’a été changé.</translation>
    </message>
    <message>
        <source>No node is known to have quorum: /etc/pve is read-only then.</source>
        <translation>Aucun nœud n’a le quorum, pour autant qu’on sache&#xa0;: /etc/pve est alors en lecture seule.</translation>
    </message>
    <message>
        <source>A node has quorum, or none answers.</source>
        <translation>Un nœud a le quorum, ou aucun ne répond.</translation>
    </message>
</context>
<context>
    <name>Gui::ConfChanges</name>
    <message>
        <source>What changes</source>
        <translation>Ce qui change</translation>
    </message>
    <message>
        <source>Line by line</source>
        <translation>Ligne par ligne</translation>
    </message>
    <message>
        <source>One of the two is not well-formed: only its lines can be compared.</source>
        <translation>L’un des deux n’est pas bien formé&#xa0;: seules ses lignes peuvent être comparées.</translation>
    </message>
    <message>
        <source>Nothing that has a meaning for the cluster.</source>
        <translation>Rien qui ait un sens pour le cluster.</translation>
    </message>
    <message>
        <source>No line differs.</source>
        <translation>Aucune ligne ne diffère.</translation>
    </message>
    <message>
        <source>before</source>
        <translation>avant</translation>
    </message>
    <message>
        <source>after</source>
        <translation>après</translation>
    </message>
</context>
<context>
    <name>Gui::ConfComparePage</name>
    <message>
        <source>mine</source>
        <translation>le mien</translation>
    </message>
    <message>
        <source>as it was opened</source>
        <translation>tel qu’ouvert</translation>
    </message>
    <message>
        <source>theirs</source>
        <translation>le leur</translation>
    </message>
    <message>
        <source>Nothing to compare yet.</source>
        <translation>Rien à comparer pour l’instant.</translation>
    </message>
    <message>
        <source>the same, line by line</source>
        <translation>identiques, ligne par ligne</translation>
    </message>
    <message numerus="yes">
        <source>%n line(s) differ</source>
        <translation>
            <numerusform>%n ligne diffère</numerusform>
            <numerusform>%n lignes diffèrent</numerusform>
        </translation>
    </message>
    <message>
        <source>none of them changed by both</source>
        <translation>aucune n’est modifiée des deux côtés</translation>
    </message>
    <message numerus="yes">
        <source>%n of them changed by both</source>
        <translation>
            <numerusform>dont %n modifiée des deux côtés</numerusform>
            <numerusform>dont %n modifiées des deux côtés</numerusform>
        </translation>
    </message>
    <message>
        <source>one of both is not well-formed: what they say cannot be compared</source>
        <translation>l’un des deux est mal formé&#xa0;: ce qu’ils disent ne peut être comparé</translation>
    </message>
    <message>
        <source>both say the same</source>
        <translation>les deux disent la même chose</translation>
    </message>
    <message numerus="yes">
        <source>%n change(s) in what they say</source>
        <translation>
            <numerusform>%n changement dans ce qu’ils disent</numerusform>
            <numerusform>%n changements dans ce qu’ils disent</numerusform>
        </translation>
    </message>
    <message>
        <source>From</source>
        <translation>De</translation>
    </message>
    <message>
        <source>To</source>
        <translation>À</translation>
    </message>
    <message>
        <source>Version to compare from</source>
        <translation>Version de départ</translation>
    </message>
    <message>
        <source>Version to compare to</source>
        <translation>Version d’arrivée</translation>
    </message>
    <message>
        <source>Side by side</source>
        <translation>Côte à côte</translation>
    </message>
    <message>
        <source>One text</source>
        <translation>Un seul texte</translation>
    </message>
    <message>
        <source>Meaning</source>
        <translation>Sens</translation>
    </message>
    <message>
        <source>Mine and theirs</source>
        <translation>Le mien et le leur</translation>
    </message>
    <message>
        <source>Differences by line</source>
        <translation>Différences par ligne</translation>
    </message>
</context>
<context>
    <name>Gui::ConfDiffModel</name>
    <message numerus="yes">
        <source>%n line(s) alike</source>
        <translation>
            <numerusform>%n ligne identique</numerusform>
            <numerusform>%n lignes identiques</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>Gui::ConfDrafts</name>
    <message>
        <source>Changes not activated</source>
        <translation>Changements non activés</translation>
    </message>
    <message>
        <source>Closing loses what was changed in cluster.conf of %1.</source>
        <translation>Fermer fait perdre ce qui a été changé dans le cluster.conf de %1.</translation>
    </message>
    <message>
        <source>It holds passwords, so it is not kept on the disk. Activating it is what makes it last.</source>
        <translation>Le texte contient des mots de passe&#xa0;: il n’est donc pas gardé sur le disque. Seule son activation le fait durer.</translation>
    </message>
    <message>
        <source>Keep editing</source>
        <translation>Continuer l’édition</translation>
    </message>
    <message>
        <source>Discard</source>
        <translation>Abandonner</translation>
    </message>
</context>
<context>
    <name>Gui::ConfFindBar</name>
    <message>
        <source>not found</source>
        <translation>introuvable</translation>
    </message>
    <message numerus="yes">
        <source>%n replaced</source>
        <translation>
            <numerusform>%n remplacé</numerusform>
            <numerusform>%n remplacés</numerusform>
        </translation>
    </message>
    <message>
        <source>Find</source>
        <translation>Chercher</translation>
    </message>
    <message>
        <source>Replace by</source>
        <translation>Remplacer par</translation>
    </message>
    <message>
        <source>Match case</source>
        <translation>Respecter la casse</translation>
    </message>
    <message>
        <source>Next</source>
        <translation>Suivant</translation>
    </message>
    <message>
        <source>Previous</source>
        <translation>Précédent</translation>
    </message>
    <message>
        <source>Replace</source>
        <translation>Remplacer</translation>
    </message>
    <message>
        <source>Replace all</source>
        <translation>Tout remplacer</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>Fermer</translation>
    </message>
</context>
<context>
    <name>Gui::ConfFindings</name>
    <message>
        <source>line %1</source>
        <translation>ligne&#xa0;%1</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1&#xa0;: %2</translation>
    </message>
    <message numerus="yes">
        <source>%n error(s)</source>
        <translation>
            <numerusform>%n erreur</numerusform>
            <numerusform>%n erreurs</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n warning(s)</source>
        <translation>
            <numerusform>%n avertissement</numerusform>
            <numerusform>%n avertissements</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n note(s)</source>
        <translation>
            <numerusform>%n remarque</numerusform>
            <numerusform>%n remarques</numerusform>
        </translation>
    </message>
    <message>
        <source>No finding</source>
        <translation>Aucune constatation</translation>
    </message>
    <message>
        <source>Source: %1</source>
        <translation>Source&#xa0;:&#xa0;%1</translation>
    </message>
    <message>
        <source>Findings</source>
        <translation>Constatations</translation>
    </message>
    <message>
        <source>Fix: %1</source>
        <translation>Corriger&#xa0;: %1</translation>
    </message>
    <message>
        <source>Fix</source>
        <translation>Corriger</translation>
    </message>
</context>
<context>
    <name>Gui::ConfForm</name>
    <message>
        <source>The text is not well-formed: mend it first.</source>
        <translation>Le texte n’est pas bien formé&#xa0;: le corriger d’abord.</translation>
    </message>
    <message>
        <source>Remove</source>
        <translation>Enlever</translation>
    </message>
    <message>
        <source>Remove %1</source>
        <translation>Enlever&#xa0;%1</translation>
    </message>
    <message>
        <source>Cluster</source>
        <translation>Cluster</translation>
    </message>
    <message>
        <source>Set the token</source>
        <translation>Fixer le token</translation>
    </message>
    <message>
        <source>Nodes</source>
        <translation>Nœuds</translation>
    </message>
    <message>
        <source>Add a fence method to %1</source>
        <translation>Ajouter une méthode de fencing à&#xa0;%1</translation>
    </message>
    <message>
        <source>Fence devices</source>
        <translation>Équipements de fencing</translation>
    </message>
    <message>
        <source>Add a fence device</source>
        <translation>Ajouter un équipement de fencing</translation>
    </message>
    <message>
        <source>Quorum disk</source>
        <translation>Disque de quorum</translation>
    </message>
    <message>
        <source>None. The recipe adds one in the safe order.</source>
        <translation>Aucun. La recette en ajoute un dans l’ordre sûr.</translation>
    </message>
    <message>
        <source>Guests under HA</source>
        <translation>VM en HA</translation>
    </message>
    <message>
        <source>Add a guest</source>
        <translation>Ajouter une VM</translation>
    </message>
    <message>
        <source>More than %1 elements are too many for a form: change them in the text.</source>
        <translation>Plus de %1 éléments, c’est trop pour un formulaire&#xa0;: les modifier dans le texte.</translation>
    </message>
</context>
<context>
    <name>Gui::ConfHistoryPage</name>
    <message>
        <source>committed</source>
        <translation>enregistrée</translation>
    </message>
    <message>
        <source>pending</source>
        <translation>en attente</translation>
    </message>
    <message>
        <source>%1 on %2</source>
        <translation>%1 sur %2</translation>
    </message>
    <message>
        <source>nowhere now</source>
        <translation>nulle part maintenant</translation>
    </message>
    <message>
        <source>%1 on %2, %3: %4</source>
        <translation>%1 sur %2, %3&#xa0;: %4</translation>
    </message>
    <message>
        <source>not by this program</source>
        <translation>pas par ce programme</translation>
    </message>
    <message>
        <source>%1, not well-formed</source>
        <translation>%1, mal formée</translation>
    </message>
    <message>
        <source>Compare both</source>
        <translation>Comparer les deux</translation>
    </message>
    <message>
        <source>Compare with the text</source>
        <translation>Comparer au texte</translation>
    </message>
    <message>
        <source>Select one version.</source>
        <translation>Sélectionner une version.</translation>
    </message>
    <message>
        <source>Puts it into the editor under the next version number; nothing is sent before its plan was shown</source>
        <translation>La place dans l’éditeur sous le numéro de version suivant&#xa0;; rien n’est envoyé avant que son plan soit affiché</translation>
    </message>
    <message>
        <source>No version was seen yet.</source>
        <translation>Aucune version n’a encore été vue.</translation>
    </message>
    <message>
        <source>Every version that was seen, kept on this workstation without passwords.</source>
        <translation>Toutes les versions vues, conservées sur ce poste sans les mots de passe.</translation>
    </message>
    <message>
        <source>Go back to it…</source>
        <translation>Y revenir…</translation>
    </message>
    <message>
        <source>Version</source>
        <translation>Version</translation>
    </message>
    <message>
        <source>First seen</source>
        <translation>Vue la première fois</translation>
    </message>
    <message>
        <source>Now</source>
        <translation>Maintenant</translation>
    </message>
    <message>
        <source>Activated by</source>
        <translation>Activée par</translation>
    </message>
    <message>
        <source>Versions of the configuration</source>
        <translation>Versions de la configuration</translation>
    </message>
    <message>
        <source>read by the daemon</source>
        <translation>lue par le démon</translation>
    </message>
    <message>
        <source>This version is not well-formed: no node would start with it.</source>
        <translation>Cette version est mal formée&#xa0;: aucun nœud ne démarrerait avec elle.</translation>
    </message>
</context>
<context>
    <name>Gui::ConfMeaning</name>
    <message>
        <source>Differences by meaning</source>
        <translation>Différences par sens</translation>
    </message>
    <message>
        <source>Change</source>
        <translation>Changement</translation>
    </message>
    <message>
        <source>In force</source>
        <translation>Effet</translation>
    </message>
</context>
<context>
    <name>Gui::ConfNotice</name>
    <message>
        <source>Open theirs</source>
        <translation>Ouvrir sa version</translation>
    </message>
    <message>
        <source>In place of this text, which comes back by undoing</source>
        <translation>À la place de ce texte, qui revient en annulant</translation>
    </message>
    <message>
        <source>Rescue…</source>
        <translation>Sauvetage…</translation>
    </message>
    <message>
        <source>Shows the plan first; nothing is sent before</source>
        <translation>Montre d’abord le plan&#xa0;; rien n’est envoyé avant</translation>
    </message>
    <message>
        <source>%2 on %1 was changed by somebody else since it was opened</source>
        <translation>%2 sur %1 a été modifié par quelqu’un d’autre depuis son ouverture</translation>
    </message>
    <message>
        <source>What was written here is kept and cannot be activated as it is.</source>
        <translation>Ce qui est écrit ici est gardé et ne peut pas être activé tel quel.</translation>
    </message>
    <message>
        <source>No node has quorum: nothing can be activated</source>
        <translation>Aucun nœud n’a le quorum&#xa0;: rien ne peut être activé</translation>
    </message>
    <message>
        <source>The rescue puts a file right where the normal way is closed.</source>
        <translation>Le sauvetage remet un fichier en ordre là où la voie normale est fermée.</translation>
    </message>
    <message>
        <source>A recording keeps no passwords: to be read only.</source>
        <translation>Un enregistrement ne garde pas les mots de passe&#xa0;: lecture seule.</translation>
    </message>
    <message>
        <source>This file holds what no editor can show: to be read only.</source>
        <translation>Ce fichier contient ce qu’aucun éditeur ne peut montrer&#xa0;: lecture seule.</translation>
    </message>
</context>
<context>
    <name>Gui::ConfPages</name>
    <message>
        <source>Compare</source>
        <translation>Comparer</translation>
    </message>
    <message>
        <source>History</source>
        <translation>Historique</translation>
    </message>
    <message>
        <source>the text in the editor</source>
        <translation>le texte de l’éditeur</translation>
    </message>
    <message>
        <source>committed on %1</source>
        <translation>enregistré sur %1</translation>
    </message>
    <message>
        <source>pending on %1</source>
        <translation>en attente sur %1</translation>
    </message>
    <message>
        <source>version %1, first seen %2</source>
        <translation>version %1, vue le %2</translation>
    </message>
    <message>
        <source>A recording keeps no versions of the configuration.</source>
        <translation>Un enregistrement ne garde aucune version de la configuration.</translation>
    </message>
    <message>
        <source>read by the daemon on %1</source>
        <translation>lu par le démon sur %1</translation>
    </message>
</context>
<context>
    <name>Gui::ConfPanel</name>
    <message>
        <source>Text</source>
        <translation>Texte</translation>
    </message>
    <message>
        <source>Form</source>
        <translation>Formulaire</translation>
    </message>
    <message>
        <source>Find</source>
        <translation>Chercher</translation>
    </message>
    <message>
        <source>Find and replace in the text (Ctrl+F)</source>
        <translation>Chercher et remplacer dans le texte (Ctrl+F)</translation>
    </message>
    <message>
        <source>Version</source>
        <translation>Version</translation>
    </message>
    <message>
        <source>They are covered, also for the clipboard, until they are shown</source>
        <translation>Ils sont masqués, aussi pour le presse-papiers, tant qu’ils ne sont pas montrés</translation>
    </message>
    <message>
        <source>Read again</source>
        <translation>Relire</translation>
    </message>
    <message>
        <source>Activate…</source>
        <translation>Activer…</translation>
    </message>
    <message>
        <source>Shows the plan first; nothing is sent before</source>
        <translation>Montre d’abord le plan&#xa0;; rien n’est envoyé avant</translation>
    </message>
    <message>
        <source>Passwords</source>
        <translation>Mots de passe</translation>
    </message>
    <message>
        <source>Version of %1 (config_version)</source>
        <translation>Version de %1 (config_version)</translation>
    </message>
</context>
<context>
    <name>Gui::ConfPasswords</name>
    <message>
        <source>Passwords of version %1</source>
        <translation>Mots de passe de la version %1</translation>
    </message>
    <message>
        <source>Passwords are not kept with earlier versions, and no node has these any more. They go into the text and nowhere else.</source>
        <translation>Les mots de passe ne sont pas conservés avec les versions antérieures, et aucun nœud n’a plus ceux-ci. Ils vont dans le texte et nulle part ailleurs.</translation>
    </message>
    <message>
        <source>Put into the text</source>
        <translation>Placer dans le texte</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Annuler</translation>
    </message>
</context>
<context>
    <name>Gui::ConfRecipeButton</name>
    <message>
        <source>Recipes</source>
        <translation>Recettes</translation>
    </message>
    <message>
        <source>Changes that a cluster needs once, each shown before it is taken</source>
        <translation>Des changements dont un cluster a besoin une fois, chacun montré avant d’être repris</translation>
    </message>
</context>
<context>
    <name>Gui::ConfRecipeDialog</name>
    <message>
        <source>Cancel</source>
        <translation>Annuler</translation>
    </message>
    <message>
        <source>%1. %2</source>
        <translation>%1. %2</translation>
    </message>
    <message>
        <source>Apply to the draft</source>
        <translation>Appliquer au brouillon</translation>
    </message>
</context>
<context>
    <name>Gui::ConfRecipes</name>
    <message>
        <source>BMC of %1: address</source>
        <translation>Carte IPMI de&#xa0;%1&#xa0;: adresse</translation>
    </message>
    <message>
        <source>login</source>
        <translation>utilisateur</translation>
    </message>
    <message>
        <source>password</source>
        <translation>mot de passe</translation>
    </message>
    <message>
        <source>Label of the disk (mkqdisk -l)</source>
        <translation>Étiquette du disque (mkqdisk -l)</translation>
    </message>
    <message>
        <source>Token time-out</source>
        <translation>Délai du token</translation>
    </message>
    <message>
        <source>The node that holds the disk wins (master_wins)</source>
        <translation>Le nœud qui tient le disque gagne (master_wins)</translation>
    </message>
    <message>
        <source>Number of the guest</source>
        <translation>Numéro de la VM</translation>
    </message>
    <message>
        <source>Node with the guests</source>
        <translation>Nœud qui porte les VM</translation>
    </message>
    <message>
        <source>Delay before it is fenced</source>
        <translation>Délai avant fencing</translation>
    </message>
    <message>
        <source>Power strip %1: name</source>
        <translation>Bandeau de prises&#xa0;%1&#xa0;: nom</translation>
    </message>
    <message>
        <source>address</source>
        <translation>adresse</translation>
    </message>
    <message>
        <source>outlet of %1</source>
        <translation>prise de&#xa0;%1</translation>
    </message>
    <message>
        <source>Fence agent of the strips</source>
        <translation>Agent de fencing des bandeaux</translation>
    </message>
    <message>
        <source>Fence the nodes by their BMC…</source>
        <translation>Fencer les nœuds par leur carte IPMI…</translation>
    </message>
    <message>
        <source>Move from two_node to a quorum disk…</source>
        <translation>Passer de two_node à un disque de quorum…</translation>
    </message>
    <message>
        <source>Put a guest under HA…</source>
        <translation>Mettre une VM en HA…</translation>
    </message>
    <message>
        <source>Take a guest out of HA…</source>
        <translation>Retirer une VM de la HA…</translation>
    </message>
    <message>
        <source>Protect the node with the guests by a fence delay…</source>
        <translation>Protéger le nœud qui porte les VM par un délai avant fencing…</translation>
    </message>
    <message>
        <source>Add a second fence level…</source>
        <translation>Ajouter un second niveau de fencing…</translation>
    </message>
    <message>
        <source>Address of %1 on the new link</source>
        <translation>Adresse de %1 sur le nouveau lien</translation>
    </message>
    <message>
        <source>Number of the link</source>
        <translation>Numéro du lien</translation>
    </message>
    <message>
        <source>Address of the quorum server</source>
        <translation>Adresse du serveur de quorum</translation>
    </message>
    <message>
        <source>Add a second link between the nodes…</source>
        <translation>Ajouter un second lien entre les nœuds…</translation>
    </message>
    <message>
        <source>Take a link away, or give it other addresses…</source>
        <translation>Retirer un lien, ou lui donner d’autres adresses…</translation>
    </message>
    <message>
        <source>Add a quorum server…</source>
        <translation>Ajouter un serveur de quorum…</translation>
    </message>
    <message>
        <source>Take the quorum server away…</source>
        <translation>Retirer le serveur de quorum…</translation>
    </message>
    <message>
        <source>Choose the node that stays when both are cut apart…</source>
        <translation>Choisir le nœud qui reste quand les deux ne se voient plus…</translation>
    </message>
    <message>
        <source>Bear longer pauses of the network (token)…</source>
        <translation>Supporter de plus longues pauses du réseau (token)…</translation>
    </message>
</context>
<context>
    <name>Gui::ConfReview</name>
    <message>
        <source>What the activation changes</source>
        <translation>Ce que l’activation change</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Annuler</translation>
    </message>
    <message>
        <source>Continue…</source>
        <translation>Continuer…</translation>
    </message>
</context>
<context>
    <name>Gui::ConfTimingLine</name>
    <message>
        <source>Times of the quorum disk</source>
        <translation>Temps du disque de quorum</translation>
    </message>
    <message>
        <source>A node is declared dead after %1, a master found after %2, the quorum told after %3; the token is %4.</source>
        <translation>Un nœud est déclaré mort après&#xa0;%1, un maître trouvé après&#xa0;%2, le quorum annoncé après&#xa0;%3&#xa0;; le token vaut&#xa0;%4.</translation>
    </message>
    <message>
        <source>%1 Too short: qdiskd does not start below %2.</source>
        <translation>%1 Trop court&#xa0;: qdiskd ne démarre pas en dessous de&#xa0;%2.</translation>
    </message>
    <message>
        <source>%1 Tight: it should be longer than %2.</source>
        <translation>%1 Juste&#xa0;: il devrait dépasser&#xa0;%2.</translation>
    </message>
    <message>
        <source>%1 It outlasts them.</source>
        <translation>%1 Il les dépasse.</translation>
    </message>
    <message>
        <source>dead %1</source>
        <translation>mort&#xa0;%1</translation>
    </message>
    <message>
        <source>master %1</source>
        <translation>maître&#xa0;%1</translation>
    </message>
    <message>
        <source>quorum %1</source>
        <translation>quorum&#xa0;%1</translation>
    </message>
    <message>
        <source>token %1</source>
        <translation>token&#xa0;%1</translation>
    </message>
</context>
<context>
    <name>Gui::ConnectionBar</name>
    <message>
        <source>clocks within %1</source>
        <translation>horloges à %1 près</translation>
    </message>
    <message numerus="yes">
        <source>%1 of %n machine(s) connected</source>
        <translation>
            <numerusform>Machine connectée&#xa0;: %1 sur %n</numerusform>
            <numerusform>Machines connectées&#xa0;: %1 sur %n</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>Gui::ConsoleView</name>
    <message>
        <source>Guest %1</source>
        <translation>VM %1</translation>
    </message>
    <message>
        <source>Console of guest %1</source>
        <translation>Console de la VM %1</translation>
    </message>
    <message>
        <source>&amp;Address:</source>
        <translation>&amp;Adresse&#xa0;:</translation>
    </message>
    <message>
        <source>&amp;One-time password:</source>
        <translation>M&amp;ot de passe à usage unique&#xa0;:</translation>
    </message>
    <message>
        <source>Address of the console</source>
        <translation>Adresse de la console</translation>
    </message>
    <message>
        <source>One-time password of the console</source>
        <translation>Mot de passe à usage unique de la console</translation>
    </message>
    <message>
        <source>Copy</source>
        <translation>Copier</translation>
    </message>
    <message>
        <source>Copy the address</source>
        <translation>Copier l’adresse</translation>
    </message>
    <message>
        <source>Copy the password</source>
        <translation>Copier le mot de passe</translation>
    </message>
    <message>
        <source>Show</source>
        <translation>Montrer</translation>
    </message>
    <message>
        <source>Show the password</source>
        <translation>Montrer le mot de passe</translation>
    </message>
    <message>
        <source>Close the console</source>
        <translation>Fermer la console</translation>
    </message>
    <message>
        <source>One viewer can connect, once. It has 30 seconds for the password.</source>
        <translation>Un seul lecteur peut se connecter, une fois. Il a 30&#xa0;secondes pour le mot de passe.</translation>
    </message>
    <message>
        <source>The console is closed.</source>
        <translation>La console est fermée.</translation>
    </message>
    <message>
        <source>Open on %1 since %2.</source>
        <translation>Ouverte sur %1 depuis %2.</translation>
    </message>
    <message>
        <source>Waiting for the viewer %1.</source>
        <translation>En attente du lecteur %1.</translation>
    </message>
    <message>
        <source>No VNC viewer was found on this computer: install %1, or point any viewer to this address.</source>
        <translation>Aucun lecteur VNC n’a été trouvé sur cet ordinateur&#xa0;: installez %1, ou dirigez n’importe quel lecteur vers cette adresse.</translation>
    </message>
    <message>
        <source> or </source>
        <translation> ou </translation>
    </message>
</context>
<context>
    <name>Gui::CurveLegend</name>
    <message>
        <source>%1: %2</source>
        <translation>%1&#xa0;: %2</translation>
    </message>
    <message>
        <source>%1 to %2</source>
        <translation>de %1 à %2</translation>
    </message>
    <message>
        <source>unknown</source>
        <translation>inconnu</translation>
    </message>
</context>
<context>
    <name>Gui::CurvePanel</name>
    <message>
        <source>Legend and values</source>
        <translation>Légende et valeurs</translation>
    </message>
    <message>
        <source>History: %1 of %2 used</source>
        <translation>Historique&#xa0;: %1 sur %2</translation>
    </message>
    <message>
        <source>Left to copy</source>
        <translation>Reste à copier</translation>
    </message>
    <message>
        <source>No history is stored for this cluster.</source>
        <translation>Aucun historique n’est conservé pour ce cluster.</translation>
    </message>
    <message>
        <source>No resync rate was recorded in this time range.</source>
        <translation>Aucun débit de resynchronisation enregistré sur cette période.</translation>
    </message>
    <message>
        <source>No data in this time range. Graphs are recorded while the cluster is open.</source>
        <translation>Aucune donnée sur cette période. Les mesures sont enregistrées tant que le cluster est ouvert.</translation>
    </message>
    <message>
        <source>Graph</source>
        <translation>Graphique</translation>
    </message>
    <message>
        <source>Arrow keys pan, plus and minus zoom, End returns to the current time.</source>
        <translation>Les flèches déplacent la vue, plus et moins zooment, Fin revient à l’instant présent.</translation>
    </message>
</context>
<context>
    <name>Gui::CurveToolbar</name>
    <message>
        <source>All interfaces</source>
        <translation>Toutes les interfaces</translation>
    </message>
    <message>
        <source>All resources</source>
        <translation>Toutes les ressources</translation>
    </message>
    <message>
        <source>This resync</source>
        <translation>Copie en cours</translation>
    </message>
    <message>
        <source>1 min</source>
        <translation>1&#xa0;min</translation>
    </message>
    <message>
        <source>10 min</source>
        <translation>10&#xa0;min</translation>
    </message>
    <message>
        <source>1 h</source>
        <translation>1&#xa0;h</translation>
    </message>
    <message>
        <source>6 h</source>
        <translation>6&#xa0;h</translation>
    </message>
    <message>
        <source>24 h</source>
        <translation>24&#xa0;h</translation>
    </message>
    <message>
        <source>7 d</source>
        <translation>7&#xa0;j</translation>
    </message>
    <message>
        <source>30 d</source>
        <translation>30&#xa0;j</translation>
    </message>
    <message>
        <source>Time range</source>
        <translation>Période</translation>
    </message>
    <message>
        <source>Live</source>
        <translation>En direct</translation>
    </message>
    <message>
        <source>Follow the current time (End, or double-click the graph)</source>
        <translation>Suivre l’instant présent (Fin, ou double-clic sur le graphique)</translation>
    </message>
    <message>
        <source>Export…</source>
        <translation>Exporter…</translation>
    </message>
    <message>
        <source>Metric</source>
        <translation>Mesure</translation>
    </message>
    <message>
        <source>Resource or interface</source>
        <translation>Ressource ou interface</translation>
    </message>
</context>
<context>
    <name>Gui::Curves</name>
    <message>
        <source>d MMM</source>
        <comment>a day on an axis</comment>
        <translation>d MMM</translation>
    </message>
    <message>
        <source>d MMM HH:mm</source>
        <comment>a moment on an axis</comment>
        <translation>d MMM HH:mm</translation>
    </message>
    <message>
        <source>out of sync</source>
        <translation>non synchronisé</translation>
    </message>
    <message>
        <source>current</source>
        <translation>actuel</translation>
    </message>
    <message>
        <source>average</source>
        <translation>moyen</translation>
    </message>
    <message>
        <source>sent</source>
        <translation>envoyé</translation>
    </message>
    <message>
        <source>received</source>
        <translation>reçu</translation>
    </message>
    <message>
        <source>written</source>
        <translation>écrit</translation>
    </message>
    <message>
        <source>read</source>
        <translation>lu</translation>
    </message>
    <message>
        <source>pending</source>
        <translation>en attente</translation>
    </message>
    <message>
        <source>unacknowledged</source>
        <translation>non acquittées</translation>
    </message>
    <message>
        <source>log writes</source>
        <translation>écritures du journal</translation>
    </message>
    <message>
        <source>Out of sync</source>
        <translation>Non synchronisé</translation>
    </message>
    <message>
        <source>Resync rate</source>
        <translation>Débit de resynchronisation</translation>
    </message>
    <message>
        <source>Replication traffic</source>
        <translation>Trafic de réplication</translation>
    </message>
    <message>
        <source>Open requests</source>
        <translation>Requêtes en cours</translation>
    </message>
    <message>
        <source>Activity log</source>
        <translation>Journal d’activité</translation>
    </message>
    <message>
        <source>Network interfaces</source>
        <translation>Interfaces réseau</translation>
    </message>
    <message>
        <source>%1/s</source>
        <translation>%1/s</translation>
    </message>
    <message>
        <source>PNG image (*.png)</source>
        <translation>Image PNG (*.png)</translation>
    </message>
    <message>
        <source>PDF document (*.pdf)</source>
        <translation>Document PDF (*.pdf)</translation>
    </message>
    <message>
        <source>CSV table (*.csv)</source>
        <translation>Tableau CSV (*.csv)</translation>
    </message>
    <message>
        <source>SVG image (*.svg)</source>
        <translation>Image SVG (*.svg)</translation>
    </message>
    <message>
        <source>Export graph</source>
        <translation>Exporter le graphique</translation>
    </message>
    <message>
        <source>Disk I/O</source>
        <translation>E/S disque</translation>
    </message>
    <message>
        <source>target</source>
        <translation>cible</translation>
    </message>
    <message numerus="yes">
        <source>and %n more event(s)</source>
        <translation>
            <numerusform>et %n autre événement</numerusform>
            <numerusform>et %n autres événements</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>Gui::DrawnLinks</name>
    <message>
        <source>Fencing paths OK</source>
        <translation>Accès fencing OK</translation>
    </message>
    <message>
        <source>Fencing paths down</source>
        <translation>Accès fencing coupés</translation>
    </message>
    <message>
        <source>BMCs reachable</source>
        <translation>BMC joignables</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1&#xa0;: %2</translation>
    </message>
    <message numerus="yes">
        <source>%n volume(s) in sync</source>
        <translation>
            <numerusform>%n volume à jour</numerusform>
            <numerusform>%n volumes à jour</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 (+%2)</source>
        <translation>%1 (+%2)</translation>
    </message>
</context>
<context>
    <name>Gui::DrbdModel</name>
    <message>
        <source>Resource</source>
        <translation>Ressource</translation>
    </message>
    <message>
        <source>State</source>
        <translation>État</translation>
    </message>
    <message>
        <source>Resync paused</source>
        <translation>Copie en pause</translation>
    </message>
    <message>
        <source>Resync stalled</source>
        <translation>Copie bloquée</translation>
    </message>
    <message>
        <source>Resync to %1</source>
        <translation>Copie vers %1</translation>
    </message>
    <message>
        <source>Resync to %1, %2</source>
        <translation>Copie vers %1, %2</translation>
    </message>
    <message>
        <source>Unknown</source>
        <translation>Inconnu</translation>
    </message>
    <message>
        <source>Split brain</source>
        <translation>Split-brain</translation>
    </message>
    <message>
        <source>Disk lost</source>
        <translation>Disque perdu</translation>
    </message>
    <message>
        <source>Disconnected</source>
        <translation>Déconnecté</translation>
    </message>
    <message>
        <source>Verifying, %1</source>
        <translation>Vérification, %1</translation>
    </message>
    <message>
        <source>In sync</source>
        <translation>Synchronisé</translation>
    </message>
    <message>
        <source>Out of sync</source>
        <translation>Non synchronisé</translation>
    </message>
    <message>
        <source>Not configured</source>
        <translation>Non configuré</translation>
    </message>
    <message>
        <source>Unreachable</source>
        <translation>Injoignable</translation>
    </message>
    <message>
        <source>Last contact: %1</source>
        <translation>Dernier contact&#xa0;: %1</translation>
    </message>
    <message>
        <source>Last known state: %1</source>
        <translation>Dernier état connu&#xa0;: %1</translation>
    </message>
    <message>
        <source>None</source>
        <translation>Aucune</translation>
    </message>
    <message numerus="yes">
        <source>%n guest(s)</source>
        <translation>
            <numerusform>%n VM</numerusform>
            <numerusform>%n VM</numerusform>
        </translation>
    </message>
    <message>
        <source>Last resync: %1</source>
        <translation>Dernière resynchronisation&#xa0;: %1</translation>
    </message>
    <message>
        <source>First node</source>
        <translation>Premier nœud</translation>
    </message>
    <message>
        <source>Second node</source>
        <translation>Second nœud</translation>
    </message>
    <message>
        <source>Guests</source>
        <translation>VM</translation>
    </message>
    <message>
        <source>Last verified</source>
        <translation>Vérification</translation>
    </message>
</context>
<context>
    <name>Gui::EndStateView</name>
    <message>
        <source>END STATE</source>
        <translation>ÉTAT FINAL</translation>
    </message>
    <message>
        <source>NOW</source>
        <translation>MAINTENANT</translation>
    </message>
    <message>
        <source>AFTERWARDS</source>
        <translation>APRÈS</translation>
    </message>
</context>
<context>
    <name>Gui::EventModel</name>
    <message>
        <source>Time</source>
        <translation>Heure</translation>
    </message>
    <message>
        <source>Event</source>
        <translation>Événement</translation>
    </message>
    <message>
        <source>Reported by</source>
        <translation>Signalé par</translation>
    </message>
</context>
<context>
    <name>Gui::Evidence</name>
    <message>
        <source>%1 on %2</source>
        <translation>%1 sur&#xa0;%2</translation>
    </message>
    <message>
        <source>%1, %2</source>
        <translation>%1,&#xa0;%2</translation>
    </message>
</context>
<context>
    <name>Gui::Exercise</name>
    <message>
        <source>Plug the cable in again.</source>
        <translation>Rebranchez le câble.</translation>
    </message>
    <message>
        <source>Both sides were Primary while they were apart: each is StandAlone now and waits for a person. For each resource choose the side that is sacrificed: the one where no guest ran.</source>
        <translation>Les deux côtés étaient Primary pendant la coupure&#xa0;: chacun est StandAlone et attend une personne. Pour chaque ressource, choisissez la copie sacrifiée&#xa0;: celle du côté où aucune VM ne tournait.</translation>
    </message>
    <message>
        <source>r1: the guests ran on node1, so node2&apos;s copy is sacrificed.</source>
        <translation>r1&#xa0;: les VM tournaient sur node1, la copie de node2 est donc sacrifiée.</translation>
    </message>
    <message>
        <source>The kept side is told to listen again.</source>
        <translation>Le côté conservé doit écouter de nouveau.</translation>
    </message>
    <message>
        <source>r2: the guests ran on node2, so node1&apos;s copy is sacrificed.</source>
        <translation>r2&#xa0;: les VM tournaient sur node2, la copie de node1 est donc sacrifiée.</translation>
    </message>
    <message>
        <source>When both say UpToDate/UpToDate: Primary on both sides again.</source>
        <translation>Quand les deux disent UpToDate/UpToDate&#xa0;: de nouveau Primary des deux côtés.</translation>
    </message>
    <message>
        <source>The same on the other node.</source>
        <translation>La même chose sur l’autre nœud.</translation>
    </message>
    <message>
        <source>Look at both ends of the pipes: what does each node say?</source>
        <translation>Regardez les deux bouts des liens de réplication&#xa0;: que dit chaque nœud&#xa0;?</translation>
    </message>
    <message>
        <source>The replication cable</source>
        <translation>Le câble de réplication</translation>
    </message>
    <message>
        <source>Somebody pulls the cable between the two nodes while both sides are Primary. Bring both copies of r1 and r2 together again; no guest may stop.</source>
        <translation>Quelqu’un débranche le câble entre les deux nœuds alors que les deux côtés sont Primary. Réunissez les deux copies de r1 et de r2&#xa0;; aucune VM ne doit s’arrêter.</translation>
    </message>
    <message>
        <source>The cable is plugged in</source>
        <translation>Le câble est branché</translation>
    </message>
    <message>
        <source>All guests run</source>
        <translation>Toutes les VM tournent</translation>
    </message>
    <message>
        <source>Both copies are connected and up to date</source>
        <translation>Les deux copies sont connectées et à jour</translation>
    </message>
    <message>
        <source>Both sides are Primary</source>
        <translation>Les deux côtés sont Primary</translation>
    </message>
    <message>
        <source>The console shows the data in sync</source>
        <translation>La console indique des données synchronisées</translation>
    </message>
    <message>
        <source>The plug of a node</source>
        <translation>La prise d’un nœud</translation>
    </message>
    <message>
        <source>node1 loses its only power supply, and its BMC with it. Nobody can prove that it is off, so its guests are not started again. Get guest 100 running on node2.</source>
        <translation>node1 perd son unique alimentation, et sa carte IPMI avec elle. Personne ne peut constater qu’il est éteint, ses VM ne redémarrent donc pas. Faites tourner la VM 100 sur node2.</translation>
    </message>
    <message>
        <source>The other node notices after the token, 54 seconds. Then it asks the dead BMC again and again.</source>
        <translation>L’autre nœud s’en aperçoit après le délai du token, 54 secondes. Puis il interroge sans fin la carte IPMI morte.</translation>
    </message>
    <message>
        <source>Whom does node2 wait for?</source>
        <translation>Qui node2 attend-il&#xa0;?</translation>
    </message>
    <message>
        <source>A person must be the proof: go and look that node1 has no power. If it still runs, both nodes will write.</source>
        <translation>Une personne doit le constater&#xa0;: allez voir que node1 n’a plus de courant. S’il tourne encore, les deux nœuds écriront.</translation>
    </message>
    <message>
        <source>Acknowledge the fencing by hand, on node2.</source>
        <translation>Acquittez le fencing à la main, sur node2.</translation>
    </message>
    <message>
        <source>rgmanager starts the guests; look where.</source>
        <translation>rgmanager démarre les VM&#xa0;; regardez où.</translation>
    </message>
    <message>
        <source>node1 is dark</source>
        <translation>node1 n’a plus de courant</translation>
    </message>
    <message>
        <source>node2 waits for no victim any more</source>
        <translation>node2 n’attend plus aucune victime</translation>
    </message>
    <message>
        <source>Guest 100 runs on node2</source>
        <translation>La VM 100 tourne sur node2</translation>
    </message>
    <message>
        <source>The console says so: guest 100 on node2</source>
        <translation>La console le dit&#xa0;: VM 100 sur node2</translation>
    </message>
    <message>
        <source>Guest 101 ran on node2 while guest 100 ran on node1, and both live on r1: each side holds writes that the other has not. One of the two losses is chosen by a person; here node1&apos;s copy is kept.</source>
        <translation>La VM 101 tournait sur node2 pendant que la VM 100 tournait sur node1, et toutes deux sont sur r1&#xa0;: chaque côté a des écritures que l’autre n’a pas. Une personne choisit laquelle des deux pertes accepter&#xa0;; ici la copie de node1 est conservée.</translation>
    </message>
    <message>
        <source>Nobody may write to the side that is sacrificed: guest 101 is disabled first (a qm stop would be undone by rgmanager).</source>
        <translation>Personne ne doit écrire sur le côté sacrifié&#xa0;: la VM 101 est d’abord désactivée (rgmanager annulerait un qm stop).</translation>
    </message>
    <message>
        <source>Guest 101 may start again.</source>
        <translation>La VM 101 peut redémarrer.</translation>
    </message>
    <message>
        <source>A split brain with losses on both sides</source>
        <translation>Un split-brain avec des pertes des deux côtés</translation>
    </message>
    <message>
        <source>Guest 101 is moved to node2, the replication cable fails for half a minute and comes back. Repair r1 and r2, keeping node1&apos;s copy of r1; at the end all guests run.</source>
        <translation>La VM 101 est migrée vers node2, le câble de réplication tombe une demi-minute puis revient. Réparez r1 et r2 en conservant la copie de r1 de node1&#xa0;; à la fin toutes les VM tournent.</translation>
    </message>
    <message>
        <source>Both sides of r1 hold writes of their own</source>
        <translation>Chaque côté de r1 a ses propres écritures</translation>
    </message>
    <message>
        <source>The quorum server</source>
        <translation>Le serveur de quorum</translation>
    </message>
    <message>
        <source>The quorum server loses its power. Everything still runs: say what the next failure would do, then bring the server back.</source>
        <translation>Le serveur de quorum perd son alimentation. Tout tourne encore&#xa0;: dites ce que ferait la prochaine panne, puis remettez le serveur en marche.</translation>
    </message>
    <message>
        <source>Three votes are expected: one a node, one of the quorum disk. Two are needed. How many does a node have that is alone now?</source>
        <translation>Trois votes sont attendus&#xa0;: un par nœud, un pour le disque de quorum. Il en faut deux. Combien en a maintenant un nœud seul&#xa0;?</translation>
    </message>
    <message>
        <source>cman waits for quorum_dev_poll, here the token of 54 s, before it takes the disk&apos;s vote away. Read the votes.</source>
        <translation>cman attend quorum_dev_poll, ici le délai du token (54&#xa0;s), avant de retirer le vote du disque. Lisez les votes.</translation>
    </message>
    <message>
        <source>A node without quorum fences nobody; rgmanager stops its own HA guests.</source>
        <translation>Un nœud sans quorum ne fence personne&#xa0;; rgmanager arrête ses propres VM en HA.</translation>
    </message>
    <message>
        <source>Give the server its power again.</source>
        <translation>Remettez le serveur sous tension.</translation>
    </message>
    <message>
        <source>The quorum disk was lost</source>
        <translation>Le disque de quorum a été perdu</translation>
    </message>
    <message>
        <source>The question is answered rightly</source>
        <translation>La réponse à la question est juste</translation>
    </message>
    <message>
        <source>The quorum disk votes on both nodes again</source>
        <translation>Le disque de quorum vote de nouveau sur les deux nœuds</translation>
    </message>
    <message>
        <source>The console says so: service green</source>
        <translation>La console le dit&#xa0;: service au vert</translation>
    </message>
    <message>
        <source>If node1 lost its network now, what would happen?</source>
        <translation>Si node1 perdait maintenant son réseau, que se passerait-il&#xa0;?</translation>
    </message>
    <message>
        <source>node2 fences node1 and starts its guests</source>
        <translation>node2 fence node1 et démarre ses VM</translation>
    </message>
    <message>
        <source>Both nodes lose quorum: HA guests stop, nobody is fenced</source>
        <translation>Les deux nœuds perdent le quorum&#xa0;: les VM en HA s’arrêtent, personne n’est fencé</translation>
    </message>
    <message>
        <source>Nothing: a node alone keeps quorum</source>
        <translation>Rien&#xa0;: un nœud seul garde le quorum</translation>
    </message>
    <message>
        <source>eth0 of the node with guest 100</source>
        <translation>eth0 du nœud de la VM 100</translation>
    </message>
    <message>
        <source>The network cable of node1 is pulled; the replication cable and the BMC stay. Watch the fencing (it takes one to two minutes), see guest 100 start on node2, and bring node1 back until both copies are the same.</source>
        <translation>Le câble réseau de node1 est débranché&#xa0;; le câble de réplication et la carte IPMI restent. Observez le fencing (une à deux minutes), voyez la VM 100 démarrer sur node2, puis ramenez node1 jusqu’à ce que les deux copies soient identiques.</translation>
    </message>
    <message>
        <source>node2 has two votes of three, with the quorum disk: it keeps quorum and fences node1 by its BMC after the token of 54 seconds.</source>
        <translation>node2 a deux votes sur trois, avec le disque de quorum&#xa0;: il garde le quorum et fence node1 par sa carte IPMI après le délai du token de 54 secondes.</translation>
    </message>
    <message>
        <source>What does fenced do?</source>
        <translation>Que fait fenced&#xa0;?</translation>
    </message>
    <message>
        <source>node1 was reset and boots, but cannot join without its network: plug the cable in again.</source>
        <translation>node1 a été réinitialisé et démarre, mais ne peut pas être réintégré sans son réseau&#xa0;: rebranchez le câble.</translation>
    </message>
    <message>
        <source>r1 and r2 are copied from node2 to node1 by themselves: wait for the end.</source>
        <translation>r1 et r2 sont copiées d’elles-mêmes de node2 vers node1&#xa0;: attendez la fin.</translation>
    </message>
    <message>
        <source>node1 was fenced</source>
        <translation>node1 a été fencé</translation>
    </message>
    <message>
        <source>node1 is a member again</source>
        <translation>node1 est de nouveau membre</translation>
    </message>
    <message>
        <source>Solved? Then node1 may have its power again: it boots, joins and catches up.</source>
        <translation>Résolu&#xa0;? node1 peut alors retrouver son alimentation&#xa0;: il démarre, rejoint le cluster et rattrape son retard.</translation>
    </message>
    <message>
        <source>What guest 101 wrote since the cut is saved now, or is lost. Then its volumes are closed: while they are open, DRBD stays Primary.</source>
        <translation>Ce que la VM 101 a écrit depuis la coupure est sauvegardé maintenant, ou perdu. Ensuite ses volumes sont fermés&#xa0;: tant qu’ils sont ouverts, DRBD reste Primary.</translation>
    </message>
</context>
<context>
    <name>Gui::ExercisePanel</name>
    <message>
        <source>The training cluster has not answered yet.</source>
        <translation>Le cluster d’entraînement n’a pas encore répondu.</translation>
    </message>
    <message>
        <source>Solved.</source>
        <translation>Résolu.</translation>
    </message>
    <message>
        <source>Not started.</source>
        <translation>Pas commencé.</translation>
    </message>
    <message numerus="yes">
        <source>%n thing(s) still to reach</source>
        <translation>
            <numerusform>Encore %n chose à atteindre</numerusform>
            <numerusform>Encore %n choses à atteindre</numerusform>
        </translation>
    </message>
    <message>
        <source>Hint (%1 of %2)</source>
        <translation>Indice (%1 sur %2)</translation>
    </message>
    <message>
        <source>Copy</source>
        <translation>Copier</translation>
    </message>
    <message>
        <source>reached</source>
        <translation>atteint</translation>
    </message>
    <message>
        <source>not yet</source>
        <translation>pas encore</translation>
    </message>
    <message>
        <source>%1. %2 — solved</source>
        <translation>%1. %2 — résolu</translation>
    </message>
    <message>
        <source>%1. %2</source>
        <translation>%1. %2</translation>
    </message>
    <message>
        <source>Exercises</source>
        <translation>Exercices</translation>
    </message>
    <message>
        <source>Start the incident</source>
        <translation>Déclencher l’incident</translation>
    </message>
    <message>
        <source>Hints come one by one; the last ones hold the solution</source>
        <translation>Les indices viennent un à un&#xa0;; les derniers donnent la solution</translation>
    </message>
    <message>
        <source>An exercise starts on a healthy cluster: repair it first.</source>
        <translation>Un exercice commence sur un cluster sain&#xa0;: le réparer d’abord.</translation>
    </message>
</context>
<context>
    <name>Gui::FactTree</name>
    <message>
        <source>State</source>
        <translation>État</translation>
    </message>
    <message>
        <source>Topology as a tree</source>
        <translation>Topologie en arbre</translation>
    </message>
    <message>
        <source>HA</source>
        <translation>HA</translation>
    </message>
    <message>
        <source>%1 to %2</source>
        <translation>de %1 à %2</translation>
    </message>
    <message>
        <source>Links</source>
        <translation>Liens</translation>
    </message>
    <message>
        <source>Item</source>
        <translation>Élément</translation>
    </message>
    <message>
        <source>Group %1</source>
        <translation>Groupe %1</translation>
    </message>
</context>
<context>
    <name>Gui::FailoverControl</name>
    <message>
        <source>Last drill, %1: %2</source>
        <translation>Dernier test, %1&#xa0;: %2</translation>
    </message>
    <message>
        <source>Drills are not available in a recording.</source>
        <translation>Les tests de bascule ne sont pas disponibles dans un enregistrement.</translation>
    </message>
    <message>
        <source>No drill is available for this failure on this cluster.</source>
        <translation>Aucun test n’est disponible pour cette panne sur ce cluster.</translation>
    </message>
    <message>
        <source>No drill of this failure yet.</source>
        <translation>Cette panne n’a pas encore été testée.</translation>
    </message>
    <message>
        <source>A drill is running. Result expected at %1.</source>
        <translation>Un test est en cours. Résultat attendu à %1.</translation>
    </message>
</context>
<context>
    <name>Gui::FailoverPage</name>
    <message>
        <source>Checking…
Predictions appear after the first poll of the nodes.</source>
        <translation>Vérification…
Les prévisions s’affichent après la première interrogation des nœuds.</translation>
    </message>
    <message>
        <source>No double failures to predict
No active quorum server, replication link or BMC was found that could fail before a node does.</source>
        <translation>Aucune double panne à prévoir
Aucun serveur de quorum, lien de réplication ou BMC actif ne peut tomber avant un nœud.</translation>
    </message>
    <message>
        <source>No prediction
No node is a member of the cluster. Check the nodes and the connections to them.</source>
        <translation>Aucune prévision
Aucun nœud n’est membre du cluster. Vérifiez les nœuds et leurs connexions.</translation>
    </message>
    <message>
        <source>What happens if…</source>
        <translation>Que se passe-t-il si…</translation>
    </message>
    <message>
        <source>Filter by name</source>
        <translation>Filtrer par nom</translation>
    </message>
    <message>
        <source>Single failures</source>
        <translation>Pannes simples</translation>
    </message>
    <message>
        <source>Double failures</source>
        <translation>Doubles pannes</translation>
    </message>
    <message>
        <source>Power and switches…</source>
        <translation>Alimentations et commutateurs…</translation>
    </message>
    <message>
        <source>Record shared power supplies and switches to predict their failure</source>
        <translation>Déclarer les alimentations et commutateurs partagés pour prévoir leur panne</translation>
    </message>
    <message>
        <source>Predicted outcome of each failure</source>
        <translation>Conséquences prévues de chaque panne</translation>
    </message>
</context>
<context>
    <name>Gui::FailureDetails</name>
    <message>
        <source>Nothing to fix for this failure.</source>
        <translation>Rien à corriger pour cette panne.</translation>
    </message>
    <message>
        <source>Run as a drill</source>
        <translation>Tester en réel</translation>
    </message>
    <message>
        <source>Run as a drill…</source>
        <translation>Tester en réel…</translation>
    </message>
    <message>
        <source>Causes this failure on the training cluster now</source>
        <translation>Provoque immédiatement cette panne sur le cluster d’entraînement</translation>
    </message>
    <message>
        <source>Opens a plan that causes this failure on the real cluster</source>
        <translation>Ouvre un plan qui provoque cette panne sur le cluster réel</translation>
    </message>
    <message>
        <source>Show on topology</source>
        <translation>Voir sur la topologie</translation>
    </message>
    <message>
        <source>Simulates this failure without changing the cluster</source>
        <translation>Simule cette panne sans modifier le cluster</translation>
    </message>
    <message>
        <source>How to cover it</source>
        <translation>Comment s’en protéger</translation>
    </message>
    <message>
        <source>Sequence of events</source>
        <translation>Déroulement</translation>
    </message>
</context>
<context>
    <name>Gui::FindingModel</name>
    <message>
        <source>Severity</source>
        <translation>Gravité</translation>
    </message>
    <message>
        <source>%1 (since %2 or earlier)</source>
        <translation>%1 (depuis le %2 ou avant)</translation>
    </message>
    <message>
        <source>%1 (since %2)</source>
        <translation>%1 (depuis le %2)</translation>
    </message>
    <message>
        <source>Check ID: %1</source>
        <translation>Identifiant du contrôle&#xa0;: %1</translation>
    </message>
    <message>
        <source>Check result</source>
        <translation>Résultat du contrôle</translation>
    </message>
    <message>
        <source>Reported by</source>
        <translation>Signalé par</translation>
    </message>
</context>
<context>
    <name>Gui::PredictionFacts</name>
    <message>
        <source>Accepted: %1</source>
        <translation>Accepté&#xa0;: %1</translation>
    </message>
    <message>
        <source>Design risks (see the Failover page):</source>
        <translation>Risques de conception (voir la page Bascule)&#xa0;:</translation>
    </message>
    <message>
        <source>Double failures that are not covered:</source>
        <translation>Doubles pannes non couvertes&#xa0;:</translation>
    </message>
</context>
<context>
    <name>Gui::GapFixes</name>
    <message>
        <source>Bring %1 back into the cluster</source>
        <translation>Réintégrer %1 dans le cluster</translation>
    </message>
    <message>
        <source>Show nodes</source>
        <translation>Voir les nœuds</translation>
    </message>
    <message>
        <source>Connect the devices on %1 to a second supply or switch, and record it</source>
        <translation>Raccorder les équipements de %1 à une seconde alimentation ou un second commutateur, puis le déclarer</translation>
    </message>
    <message>
        <source>Resolve the warnings in the sequence of events</source>
        <translation>Traiter les avertissements du déroulement</translation>
    </message>
    <message>
        <source>Find out why data for this prediction is missing or out of date</source>
        <translation>Chercher pourquoi des données manquent ou sont périmées</translation>
    </message>
    <message>
        <source>Health checks</source>
        <translation>Contrôles</translation>
    </message>
    <message>
        <source>Show resources</source>
        <translation>Voir les ressources</translation>
    </message>
    <message>
        <source>Show guests</source>
        <translation>Voir les VM</translation>
    </message>
    <message>
        <source>Record…</source>
        <translation>Déclarer…</translation>
    </message>
    <message>
        <source>Set up…</source>
        <translation>Configurer…</translation>
    </message>
    <message>
        <source>Add a quorum disk</source>
        <translation>Ajouter un disque de quorum</translation>
    </message>
    <message>
        <source>Add a quorum server (QDevice)</source>
        <translation>Ajouter un serveur de quorum (QDevice)</translation>
    </message>
    <message>
        <source>Repair a failed quorum server promptly: one node alone has no quorum</source>
        <translation>Réparer sans attendre un serveur de quorum en panne&#xa0;: un nœud seul n’a pas le quorum</translation>
    </message>
    <message>
        <source>Restore the missing quorum vote</source>
        <translation>Rétablir le vote manquant</translation>
    </message>
    <message>
        <source>Add a switched PDU as a second fencing level</source>
        <translation>Ajouter un PDU commandé comme second niveau de fencing</translation>
    </message>
    <message>
        <source>If %1 has two supplies on separate feeds, record them</source>
        <translation>Si %1 a deux alimentations sur des arrivées distinctes, les déclarer</translation>
    </message>
    <message>
        <source>Configure fencing for %1</source>
        <translation>Configurer le fencing de %1</translation>
    </message>
    <message>
        <source>Repair the fencing of %1</source>
        <translation>Réparer le fencing de %1</translation>
    </message>
    <message>
        <source>Delay the fencing of one node (pcmk_delay_base)</source>
        <translation>Retarder le fencing d’un des nœuds (pcmk_delay_base)</translation>
    </message>
    <message>
        <source>Set master_wins on the quorum disk, without heuristics, so that only one node keeps quorum</source>
        <translation>Activer master_wins sur le disque de quorum, sans heuristique, pour qu’un seul nœud garde le quorum</translation>
    </message>
    <message>
        <source>Edit…</source>
        <translation>Modifier…</translation>
    </message>
    <message>
        <source>Bond two network interfaces on separate switches</source>
        <translation>Agréger deux interfaces réseau sur des commutateurs distincts</translation>
    </message>
    <message>
        <source>Add a ping resource and a location constraint that follows it</source>
        <translation>Ajouter une ressource ping et une contrainte de placement associée</translation>
    </message>
    <message>
        <source>Run all guests that share a DRBD resource on the same node</source>
        <translation>Regrouper sur un même nœud les VM qui partagent une ressource DRBD</translation>
    </message>
    <message>
        <source>Start %1 on %2</source>
        <translation>Démarrer %1 sur %2</translation>
    </message>
    <message>
        <source>Start…</source>
        <translation>Démarrer…</translation>
    </message>
    <message>
        <source>Make %1 active again on %2</source>
        <translation>Réactiver %1 sur %2</translation>
    </message>
    <message>
        <source>Return %1 to HA control</source>
        <translation>Rendre %1 au contrôle de la HA</translation>
    </message>
    <message>
        <source>Unfreeze…</source>
        <translation>Dégeler…</translation>
    </message>
    <message>
        <source>Remove the rule or state that prevents a start on %1</source>
        <translation>Lever la règle ou l’état qui empêche le démarrage sur %1</translation>
    </message>
    <message>
        <source>Bond two replication links, and repair a failed one promptly</source>
        <translation>Doubler le lien de réplication et le réparer sans attendre en cas de panne</translation>
    </message>
    <message>
        <source>Give %1 an up-to-date copy of every disk</source>
        <translation>Fournir à %1 une copie à jour de chaque disque</translation>
    </message>
    <message>
        <source>Show replication</source>
        <translation>Voir la réplication</translation>
    </message>
    <message>
        <source>Put every disk on shared storage, or replicate it to %1</source>
        <translation>Placer chaque disque sur un stockage partagé, ou le répliquer vers %1</translation>
    </message>
    <message>
        <source>Create the missing network or bridge on %1</source>
        <translation>Créer le réseau ou le bridge manquant sur %1</translation>
    </message>
    <message>
        <source>Free or add memory on %1</source>
        <translation>Libérer ou ajouter de la mémoire sur %1</translation>
    </message>
    <message>
        <source>Put %1 under HA</source>
        <translation>Mettre %1 sous HA</translation>
    </message>
    <message numerus="yes">
        <source>Put %n more guest(s) under HA</source>
        <translation>
            <numerusform>Mettre %n autre VM sous HA</numerusform>
            <numerusform>Mettre %n autres VM sous HA</numerusform>
        </translation>
    </message>
    <message>
        <source>This design risk is accepted</source>
        <translation>Ce risque de conception est accepté</translation>
    </message>
    <message>
        <source>Reopen</source>
        <translation>Rouvrir</translation>
    </message>
    <message>
        <source>Accept this design risk</source>
        <translation>Accepter ce risque de conception</translation>
    </message>
    <message>
        <source>Accept</source>
        <translation>Accepter</translation>
    </message>
</context>
<context>
    <name>Gui::GuestImpact</name>
    <message>
        <source>Unaffected</source>
        <translation>Sans impact</translation>
    </message>
    <message>
        <source>Restarts, %1</source>
        <translation>Relancée, %1</translation>
    </message>
    <message>
        <source>Restarts</source>
        <translation>Relancée</translation>
    </message>
    <message>
        <source>Restart at risk</source>
        <translation>Relance menacée</translation>
    </message>
    <message>
        <source>Restart unchecked</source>
        <translation>Relance non vérifiée</translation>
    </message>
    <message>
        <source>Restarts on old data</source>
        <translation>Données périmées</translation>
    </message>
    <message>
        <source>Stays down</source>
        <translation>Reste à l’arrêt</translation>
    </message>
    <message>
        <source>Down (not under HA)</source>
        <translation>Arrêtée (hors HA)</translation>
    </message>
    <message>
        <source>Unreachable</source>
        <translation>Injoignable</translation>
    </message>
    <message>
        <source>Split-brain risk</source>
        <translation>Risque de split-brain</translation>
    </message>
    <message>
        <source>Fence race</source>
        <translation>Duel de fencing</translation>
    </message>
    <message>
        <source>Fence loop</source>
        <translation>Boucle de fencing</translation>
    </message>
    <message>
        <source>Unknown</source>
        <translation>Inconnu</translation>
    </message>
    <message>
        <source>%1 s</source>
        <translation>%1&#xa0;s</translation>
    </message>
    <message>
        <source>%1–%2 s</source>
        <translation>%1–%2&#xa0;s</translation>
    </message>
</context>
<context>
    <name>Gui::GuestModel</name>
    <message>
        <source>%1, frozen</source>
        <translation>%1, gelé</translation>
    </message>
    <message>
        <source>Name</source>
        <translation>Nom</translation>
    </message>
    <message>
        <source>State</source>
        <translation>État</translation>
    </message>
    <message>
        <source>Memory</source>
        <translation>Mémoire</translation>
    </message>
    <message>
        <source>not under HA</source>
        <translation>hors HA</translation>
    </message>
    <message>
        <source>configured</source>
        <translation>configurée</translation>
    </message>
    <message>
        <source>ID</source>
        <translation>ID</translation>
    </message>
    <message>
        <source>Usual node</source>
        <translation>Nœud habituel</translation>
    </message>
    <message>
        <source>HA state</source>
        <translation>État HA</translation>
    </message>
    <message>
        <source>Last HA change</source>
        <translation>État HA depuis</translation>
    </message>
    <message>
        <source>The node where the guest was first seen, or where it has since run for a week</source>
        <translation>Le nœud sur lequel la VM a été vue en premier, ou sur lequel elle a ensuite tourné pendant une semaine</translation>
    </message>
</context>
<context>
    <name>Gui::HealthBanner</name>
    <message>
        <source>Repair…</source>
        <translation>Réparer…</translation>
    </message>
    <message>
        <source>Give %1 quorum…</source>
        <translation>Donner le quorum à %1…</translation>
    </message>
    <message>
        <source>Reset %1…</source>
        <translation>Réinitialiser %1…</translation>
    </message>
    <message>
        <source>Confirm %1 is off…</source>
        <translation>Confirmer l’arrêt de %1…</translation>
    </message>
    <message>
        <source>Power on %1…</source>
        <translation>Allumer %1…</translation>
    </message>
    <message>
        <source>Service</source>
        <translation>Service</translation>
    </message>
    <message>
        <source>Data</source>
        <translation>Données</translation>
    </message>
    <message>
        <source>Failover</source>
        <translation>Bascule</translation>
    </message>
    <message>
        <source>Dismiss</source>
        <translation>Masquer</translation>
    </message>
    <message>
        <source>Copy report</source>
        <translation>Copier le rapport</translation>
    </message>
    <message>
        <source>Incident resolved</source>
        <translation>Incident résolu</translation>
    </message>
</context>
<context>
    <name>Gui::HelpDialog</name>
    <message>
        <source>Signs and keys</source>
        <translation>Signes et touches</translation>
    </message>
    <message>
        <source>SIGNS</source>
        <translation>SIGNES</translation>
    </message>
    <message>
        <source>KEYS</source>
        <translation>TOUCHES</translation>
    </message>
    <message>
        <source>stopped or disabled by a person</source>
        <translation>arrêté ou désactivé par quelqu’un</translation>
    </message>
    <message>
        <source>good, and verified just now</source>
        <translation>bon, et vérifié à l’instant</translation>
    </message>
    <message>
        <source>the margin is gone: nothing is lost yet</source>
        <translation>plus de marge&#xa0;: rien n’est encore perdu</translation>
    </message>
    <message>
        <source>an outage, or data at risk</source>
        <translation>coupure, ou données en danger</translation>
    </message>
    <message>
        <source>nobody can tell: never green, never red, always hatched</source>
        <translation>personne ne peut le dire&#xa0;: jamais vert, jamais rouge, toujours hachuré</translation>
    </message>
</context>
<context>
    <name>Gui::HostKeyPrompt</name>
    <message>
        <source>New machine</source>
        <translation>Nouvelle machine</translation>
    </message>
    <message>
        <source>Is this really %1?</source>
        <translation>Est-ce bien %1&#xa0;?</translation>
    </message>
    <message>
        <source>%1, port %2, is not known yet. It shows this %3 key:</source>
        <translation>%1, port %2, n’est pas encore connue. Elle présente cette clé %3&#xa0;:</translation>
    </message>
    <message>
        <source>Fingerprint of the host key</source>
        <translation>Empreinte de la clé d’hôte</translation>
    </message>
    <message>
        <source>It is the same: trust and connect</source>
        <translation>C’est la même&#xa0;: accepter et se connecter</translation>
    </message>
    <message>
        <source>Do not connect</source>
        <translation>Ne pas se connecter</translation>
    </message>
    <message>
        <source>Compare it with what the machine&apos;s own console prints: ssh-keygen -lf /etc/ssh/ssh_host_…_key.pub. Current systems print the first line, Proxmox VE 3 the second. If it differs, somebody may stand in between: do not connect.</source>
        <translation>À comparer avec ce qu’affiche la console de la machine&#xa0;: ssh-keygen -lf /etc/ssh/ssh_host_…_key.pub. Les systèmes actuels affichent la première ligne, Proxmox VE 3 la seconde. Si elle diffère, quelqu’un s’interpose peut-être&#xa0;: ne pas se connecter.</translation>
    </message>
</context>
<context>
    <name>Gui::Inspector</name>
    <message>
        <source>EVIDENCE</source>
        <translation>CONSTAT</translation>
    </message>
    <message>
        <source>Copy</source>
        <translation>Copier</translation>
    </message>
    <message>
        <source>Copy the facts and the evidence as text</source>
        <translation>Copier l’état et les constats en texte</translation>
    </message>
    <message>
        <source>Facts</source>
        <translation>Faits</translation>
    </message>
    <message>
        <source>Evidence: the tool&apos;s own output</source>
        <translation>Constat&#xa0;: la sortie même de l’outil</translation>
    </message>
    <message>
        <source>Address</source>
        <translation>Adresse</translation>
    </message>
    <message>
        <source>Connection</source>
        <translation>Connexion</translation>
    </message>
    <message>
        <source>Since</source>
        <translation>Depuis</translation>
    </message>
    <message>
        <source>Reason</source>
        <translation>Raison</translation>
    </message>
    <message>
        <source>Round trip</source>
        <translation>Aller-retour</translation>
    </message>
    <message>
        <source>Clock</source>
        <translation>Horloge</translation>
    </message>
    <message>
        <source>%1 ms apart</source>
        <translation>%1&#xa0;ms d’écart</translation>
    </message>
    <message>
        <source>Quorum</source>
        <translation>Quorum</translation>
    </message>
    <message>
        <source>quorate</source>
        <translation>quorum atteint</translation>
    </message>
    <message>
        <source>no quorum</source>
        <translation>sans quorum</translation>
    </message>
    <message>
        <source>Votes</source>
        <translation>Votes</translation>
    </message>
    <message>
        <source>%1 of %2, %3 needed</source>
        <translation>%1 sur %2, %3 requis</translation>
    </message>
    <message numerus="yes">
        <source>%n vote(s)</source>
        <translation>
            <numerusform>%n&#xa0;vote</numerusform>
            <numerusform>%n&#xa0;votes</numerusform>
        </translation>
    </message>
    <message>
        <source>no vote</source>
        <translation>aucun vote</translation>
    </message>
    <message>
        <source>Up for</source>
        <translation>Allumé depuis</translation>
    </message>
    <message>
        <source>Fence domain</source>
        <translation>Domaine de fencing</translation>
    </message>
    <message numerus="yes">
        <source>%n member(s)</source>
        <translation>
            <numerusform>%n&#xa0;membre</numerusform>
            <numerusform>%n&#xa0;membres</numerusform>
        </translation>
    </message>
    <message>
        <source>Seen by others</source>
        <translation>Vu par les autres</translation>
    </message>
    <message>
        <source>BMC</source>
        <translation>BMC</translation>
    </message>
    <message>
        <source>Home</source>
        <translation>Nœud d’origine</translation>
    </message>
    <message>
        <source>HA service</source>
        <translation>Service HA</translation>
    </message>
    <message>
        <source>Owner</source>
        <translation>Hôte</translation>
    </message>
    <message>
        <source>Last owner</source>
        <translation>Hôte précédent</translation>
    </message>
    <message>
        <source>Frozen</source>
        <translation>Gelé</translation>
    </message>
    <message>
        <source>yes</source>
        <translation>oui</translation>
    </message>
    <message>
        <source>no</source>
        <translation>non</translation>
    </message>
    <message>
        <source>not managed</source>
        <translation>non géré</translation>
    </message>
    <message>
        <source>Done</source>
        <translation>Fait</translation>
    </message>
    <message>
        <source>Still to copy</source>
        <translation>Reste à synchroniser</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <translation>%1 sur %2</translation>
    </message>
    <message>
        <source>Rate</source>
        <translation>Débit</translation>
    </message>
    <message>
        <source>Average rate</source>
        <translation>Débit moyen</translation>
    </message>
    <message>
        <source>In sync at</source>
        <translation>Fin estimée</translation>
    </message>
    <message>
        <source>%1 on %2</source>
        <translation>%1 sur&#xa0;%2</translation>
    </message>
    <message>
        <source>Role</source>
        <translation>Rôle</translation>
    </message>
    <message>
        <source>Disk</source>
        <translation>Disque</translation>
    </message>
    <message>
        <source>Out of sync</source>
        <translation>Non synchronisé</translation>
    </message>
    <message>
        <source>Protocol</source>
        <translation>Protocole</translation>
    </message>
    <message>
        <source>not known</source>
        <translation>inconnu</translation>
    </message>
    <message>
        <source>up</source>
        <translation>relié</translation>
    </message>
    <message>
        <source>cut</source>
        <translation>coupé</translation>
    </message>
    <message>
        <source>%1, interface</source>
        <translation>%1, interface</translation>
    </message>
    <message>
        <source>%1, carrier</source>
        <translation>%1, porteuse</translation>
    </message>
    <message>
        <source>%1, speed</source>
        <translation>%1, vitesse</translation>
    </message>
    <message>
        <source>Between</source>
        <translation>Entre</translation>
    </message>
    <message>
        <source>%1 and %2</source>
        <translation>%1 et %2</translation>
    </message>
    <message>
        <source>Service</source>
        <translation>Service</translation>
    </message>
    <message>
        <source>Data</source>
        <translation>Données</translation>
    </message>
    <message>
        <source>Nothing selected</source>
        <translation>Aucune sélection</translation>
    </message>
    <message>
        <source>Select a machine, a guest or a link.</source>
        <translation>Sélectionner une machine, une VM ou un lien.</translation>
    </message>
    <message>
        <source>%1, %2</source>
        <translation>%1,&#xa0;%2</translation>
    </message>
    <message>
        <source>Starts with its node</source>
        <translation>Démarre avec son nœud</translation>
    </message>
    <message>
        <source>Ends in</source>
        <translation>Fin dans</translation>
    </message>
    <message>
        <source>Last resync</source>
        <translation>Resynchronisée</translation>
    </message>
    <message>
        <source>Last verify</source>
        <translation>Vérifiée</translation>
    </message>
    <message>
        <source>Range</source>
        <translation>Fourchette</translation>
    </message>
    <message>
        <source>More ▾</source>
        <translation>Autres ▾</translation>
    </message>
    <message>
        <source>All that can be done to it</source>
        <translation>Tout ce qui peut être fait</translation>
    </message>
    <message>
        <source>More actions</source>
        <translation>Autres actions</translation>
    </message>
    <message>
        <source>%1 since %2, away from home (%3)</source>
        <translation>%1 depuis le %2, hors de son nœud d’origine (%3)</translation>
    </message>
    <message>
        <source>Third vote</source>
        <translation>Troisième vote</translation>
    </message>
    <message>
        <source>%1 says</source>
        <translation>%1 dit</translation>
    </message>
    <message>
        <source>in %1, %2 does not tell</source>
        <translation>dans %1, %2 n’en dit rien</translation>
    </message>
    <message>
        <source>Failover</source>
        <translation>Tolérance à la panne</translation>
    </message>
    <message>
        <source>Quorum disk</source>
        <translation>Disque de quorum</translation>
    </message>
    <message>
        <source>Disk timeout</source>
        <translation>Délai du disque</translation>
    </message>
</context>
<context>
    <name>Gui::InspectorCard</name>
    <message>
        <source>Inspector</source>
        <translation>Inspecteur</translation>
    </message>
    <message>
        <source>Close the inspector</source>
        <translation>Fermer l’inspecteur</translation>
    </message>
    <message>
        <source>Close the inspector (Esc)</source>
        <translation>Fermer l’inspecteur (Échap)</translation>
    </message>
</context>
<context>
    <name>Gui::JobModel</name>
    <message>
        <source>On schedule</source>
        <translation>À jour</translation>
    </message>
    <message>
        <source>No replica yet</source>
        <translation>Pas encore de réplique</translation>
    </message>
    <message>
        <source>Disabled</source>
        <translation>Désactivée</translation>
    </message>
    <message>
        <source>Overdue</source>
        <translation>En retard</translation>
    </message>
    <message>
        <source>Failed</source>
        <translation>Échec</translation>
    </message>
    <message>
        <source>Unknown</source>
        <translation>Inconnu</translation>
    </message>
    <message>
        <source>Unknown: %1</source>
        <translation>Inconnu&#xa0;: %1</translation>
    </message>
    <message>
        <source>Guest</source>
        <translation>VM</translation>
    </message>
    <message>
        <source>State</source>
        <translation>État</translation>
    </message>
    <message>
        <source>Target</source>
        <translation>Cible</translation>
    </message>
    <message>
        <source>Schedule</source>
        <translation>Planification</translation>
    </message>
    <message>
        <source>Replica age</source>
        <translation>Âge de la réplique</translation>
    </message>
    <message>
        <source>Details</source>
        <translation>Détails</translation>
    </message>
</context>
<context>
    <name>Gui::JournalModel</name>
    <message>
        <source>When</source>
        <translation>Quand</translation>
    </message>
    <message>
        <source>Action</source>
        <translation>Action</translation>
    </message>
    <message>
        <source>Outcome</source>
        <translation>Résultat</translation>
    </message>
    <message>
        <source>Who</source>
        <translation>Qui</translation>
    </message>
    <message>
        <source>From</source>
        <translation>Depuis</translation>
    </message>
    <message>
        <source>Cluster</source>
        <translation>Cluster</translation>
    </message>
</context>
<context>
    <name>Gui::JournalNotice</name>
    <message>
        <source>Read the journal</source>
        <translation>Lire le journal</translation>
    </message>
    <message>
        <source>Understood</source>
        <translation>Compris</translation>
    </message>
    <message numerus="yes">
        <source>The program ended in the middle of %n action(s)</source>
        <translation>
            <numerusform>Le programme s’est arrêté au milieu de&#xa0;%n action</numerusform>
            <numerusform>Le programme s’est arrêté au milieu de&#xa0;%n actions</numerusform>
        </translation>
    </message>
    <message>
        <source>Plan it again…</source>
        <translation>Planifier de nouveau…</translation>
    </message>
    <message>
        <source>Shows what is left to do; nothing is sent before it was confirmed</source>
        <translation>Montre ce qui reste à faire&#xa0;; rien n’est envoyé avant confirmation</translation>
    </message>
</context>
<context>
    <name>Gui::JournalPanel</name>
    <message>
        <source>The journal was damaged. It was put aside as %1, and a new one was begun.</source>
        <translation>Le journal était endommagé. Il a été mis de côté sous&#xa0;%1, et un nouveau a été commencé.</translation>
    </message>
    <message>
        <source>No action was written down yet.</source>
        <translation>Aucune action n’a encore été notée.</translation>
    </message>
    <message>
        <source>Journal</source>
        <translation>Journal</translation>
    </message>
    <message>
        <source>The story of the selected action</source>
        <translation>Le récit de l’action choisie</translation>
    </message>
    <message>
        <source>Reads every line and says whether one was changed or is missing</source>
        <translation>Relit chaque ligne et dit si l’une a été changée ou manque</translation>
    </message>
    <message>
        <source>Check the journal</source>
        <translation>Vérifier le journal</translation>
    </message>
</context>
<context>
    <name>Gui::JournalText</name>
    <message>
        <source>PLAN</source>
        <translation>PLAN</translation>
    </message>
    <message>
        <source>verified</source>
        <translation>vérifié</translation>
    </message>
    <message>
        <source>Not concluded: it runs, or the program ended in the middle.</source>
        <translation>Non conclue&#xa0;: elle tourne, ou le programme s’est arrêté au milieu.</translation>
    </message>
    <message>
        <source>Outcome: %1</source>
        <translation>Résultat&#xa0;: %1</translation>
    </message>
    <message>
        <source>%1, %2</source>
        <translation>%1,&#xa0;%2</translation>
    </message>
    <message>
        <source>%1 from %2, %3, cluster %4</source>
        <translation>%1 depuis&#xa0;%2,&#xa0;%3, cluster&#xa0;%4</translation>
    </message>
    <message>
        <source>Touches %1</source>
        <translation>Concerne %1</translation>
    </message>
    <message>
        <source>Reason: %1</source>
        <translation>Raison&#xa0;:&#xa0;%1</translation>
    </message>
    <message>
        <source>WHAT HAPPENED</source>
        <translation>CE QUI S’EST PASSÉ</translation>
    </message>
    <message>
        <source>“%1”, begun %2, had not sent its first step. Look at %3.</source>
        <translation>«&#xa0;%1&#xa0;», commencée le&#xa0;%2, n’avait pas envoyé sa première étape. Regarder&#xa0;%3.</translation>
    </message>
    <message>
        <source>“%1”, begun %2, ended in “%3”. What was sent may or may not have worked: look at %4.</source>
        <translation>«&#xa0;%1&#xa0;», commencée le&#xa0;%2, s’est arrêtée à «&#xa0;%3&#xa0;». Ce qui a été envoyé a pu aboutir ou non&#xa0;: regarder&#xa0;%4.</translation>
    </message>
    <message numerus="yes">
        <source>%n line(s), all as they were written</source>
        <translation>
            <numerusform>%n ligne, telle qu’elle a été écrite</numerusform>
            <numerusform>%n lignes, toutes telles qu’elles ont été écrites</numerusform>
        </translation>
    </message>
    <message>
        <source>Line %1 is not as it was written: %2</source>
        <translation>La ligne&#xa0;%1 n’est pas telle qu’elle a été écrite&#xa0;:&#xa0;%2</translation>
    </message>
    <message>
        <source>The program had ended in the middle; its next start wrote this.</source>
        <translation>Le programme s’était arrêté au milieu&#xa0;; ceci a été écrit à son démarrage suivant.</translation>
    </message>
    <message>
        <source>“%1”, begun %2, was interrupted. Checked now — %3.</source>
        <translation>«&#xa0;%1&#xa0;», commencé le %2, a été interrompu. Vérifié à l’instant — %3.</translation>
    </message>
    <message>
        <source>not concluded</source>
        <translation>non conclue</translation>
    </message>
</context>
<context>
    <name>Gui::KnownClusters</name>
    <message>
        <source>An action runs on %1: what was changed is used when the cluster is opened the next time.</source>
        <translation>Une action est en cours sur %1&#xa0;: les changements serviront à la prochaine ouverture du cluster.</translation>
    </message>
    <message>
        <source>%1 was opened from a file of yours, which is left alone: %2</source>
        <translation>%1 a été ouvert depuis un de vos fichiers, qui est laissé tel quel&#xa0;: %2</translation>
    </message>
    <message>
        <source>An action runs on %1: forget it afterwards.</source>
        <translation>Une action est en cours sur %1&#xa0;: oubliez-le ensuite.</translation>
    </message>
    <message>
        <source>Forget a cluster</source>
        <translation>Oublier un cluster</translation>
    </message>
    <message>
        <source>Forget %1?</source>
        <translation>Oublier %1&#xa0;?</translation>
    </message>
    <message>
        <source>How its machines are reached is removed from this computer, and the passwords kept for them. What was seen and done stays: journal, curves, recordings and the versions of cluster.conf are there again when it is added under the same name. Nothing changes on the cluster itself.</source>
        <translation>La façon de joindre ses machines est retirée de ce poste, avec les mots de passe gardés pour elles. Ce qui a été vu et fait reste&#xa0;: le journal, les courbes, les enregistrements et les versions de cluster.conf sont de nouveau là quand il est ajouté sous le même nom. Rien ne change sur le cluster lui-même.</translation>
    </message>
    <message>
        <source>Keep</source>
        <translation>Garder</translation>
    </message>
    <message>
        <source>Forget</source>
        <translation>Oublier</translation>
    </message>
</context>
<context>
    <name>Gui::LabControl</name>
    <message>
        <source>The training cluster refuses: %1</source>
        <translation>Le cluster d’entraînement refuse&#xa0;: %1</translation>
    </message>
</context>
<context>
    <name>Gui::LinkFacts</name>
    <message>
        <source>up</source>
        <translation>relié</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1&#xa0;: %2</translation>
    </message>
    <message>
        <source>%1 left</source>
        <translation>reste %1</translation>
    </message>
    <message>
        <source>%1 is off</source>
        <translation>%1 est éteint</translation>
    </message>
    <message>
        <source>down</source>
        <translation>coupé</translation>
    </message>
    <message>
        <source>unknown</source>
        <translation>inconnu</translation>
    </message>
    <message>
        <source>Cluster link up</source>
        <translation>Lien cluster actif</translation>
    </message>
    <message>
        <source>Nodes disagree</source>
        <translation>Nœuds en désaccord</translation>
    </message>
    <message>
        <source>Cluster link down</source>
        <translation>Lien cluster coupé</translation>
    </message>
    <message>
        <source>Cluster link unknown</source>
        <translation>Lien cluster inconnu</translation>
    </message>
    <message>
        <source>%1 stalled at %2</source>
        <translation>%1 bloqué à %2</translation>
    </message>
    <message>
        <source>%1 resync %2</source>
        <translation>%1 resync. %2</translation>
    </message>
    <message>
        <source>%1 verify %2</source>
        <translation>%1 vérification %2</translation>
    </message>
    <message>
        <source>%1 unknown</source>
        <translation>%1&#xa0;: état inconnu</translation>
    </message>
    <message>
        <source>%1 in sync</source>
        <translation>%1 synchronisé</translation>
    </message>
    <message>
        <source>%1 degraded</source>
        <translation>%1 dégradé</translation>
    </message>
    <message>
        <source>%1 split brain</source>
        <translation>%1 en split-brain</translation>
    </message>
    <message>
        <source>%1 not replicating</source>
        <translation>%1 non répliqué</translation>
    </message>
    <message>
        <source>powered off</source>
        <translation>hors tension</translation>
    </message>
    <message>
        <source>%1 BMC reachable</source>
        <translation>BMC %1 joignable</translation>
    </message>
    <message>
        <source>%1 BMC not tested</source>
        <translation>BMC %1 non testé</translation>
    </message>
    <message>
        <source>%1 BMC denies access</source>
        <translation>BMC %1&#xa0;: refus</translation>
    </message>
    <message>
        <source>%1 BMC unreachable</source>
        <translation>BMC %1 injoignable</translation>
    </message>
    <message>
        <source>Vote counted</source>
        <translation>Vote compté</translation>
    </message>
    <message>
        <source>No vote</source>
        <translation>Pas de vote</translation>
    </message>
    <message>
        <source>Vote unknown</source>
        <translation>Vote inconnu</translation>
    </message>
    <message>
        <source>From %1</source>
        <translation>Depuis %1</translation>
    </message>
</context>
<context>
    <name>Gui::LinkStatsFacts</name>
    <message>
        <source>never lost since corosync started</source>
        <translation>jamais perdu depuis le démarrage de corosync</translation>
    </message>
    <message numerus="yes">
        <source>lost %n time(s) since corosync started</source>
        <translation>
            <numerusform>perdu %n fois depuis le démarrage de corosync</numerusform>
            <numerusform>perdu %n fois depuis le démarrage de corosync</numerusform>
        </translation>
    </message>
    <message>
        <source>cut, %1</source>
        <translation>coupé, %1</translation>
    </message>
    <message>
        <source>%1, answers in %2</source>
        <translation>%1, répond en %2</translation>
    </message>
    <message>
        <source>Link %1 to %2</source>
        <translation>Lien %1 vers %2</translation>
    </message>
</context>
<context>
    <name>Gui::LockPrompt</name>
    <message>
        <source>That is not the passphrase.</source>
        <translation>Ce n’est pas la phrase de passe.</translation>
    </message>
    <message numerus="yes">
        <source>At least %n characters.</source>
        <translation>
            <numerusform>Au moins %n caractère.</numerusform>
            <numerusform>Au moins %n caractères.</numerusform>
        </translation>
    </message>
    <message>
        <source>The two are not the same.</source>
        <translation>Les deux ne sont pas identiques.</translation>
    </message>
    <message>
        <source>Lock the program</source>
        <translation>Verrouiller le programme</translation>
    </message>
    <message>
        <source>Unlock the program</source>
        <translation>Déverrouiller le programme</translation>
    </message>
    <message>
        <source>Choose a passphrase. While the program is locked, whoever sits here is an observer of every cluster: everything is shown, nothing can be changed. What runs already goes on.</source>
        <translation>Choisir une phrase de passe. Tant que le programme est verrouillé, qui est assis ici est observateur de chaque cluster&#xa0;: tout est montré, rien ne peut être modifié. Ce qui tourne déjà continue.</translation>
    </message>
    <message>
        <source>The passphrase that was chosen when the program was locked first.</source>
        <translation>La phrase de passe choisie au premier verrouillage du programme.</translation>
    </message>
    <message>
        <source>Passphrase</source>
        <translation>Phrase de passe</translation>
    </message>
    <message>
        <source>The same again</source>
        <translation>La même à nouveau</translation>
    </message>
    <message>
        <source>Choose another one at the next lock</source>
        <translation>En choisir une autre au prochain verrouillage</translation>
    </message>
    <message>
        <source>Lock</source>
        <translation>Verrouiller</translation>
    </message>
    <message>
        <source>Unlock</source>
        <translation>Déverrouiller</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Annuler</translation>
    </message>
</context>
<context>
    <name>Gui::LogView</name>
    <message>
        <source>Cluster</source>
        <translation>Cluster</translation>
    </message>
    <message>
        <source>System</source>
        <translation>Système</translation>
    </message>
    <message>
        <source>Kernel</source>
        <translation>Noyau</translation>
    </message>
    <message>
        <source>Find in the log</source>
        <translation>Chercher dans le journal</translation>
    </message>
    <message>
        <source>Only lines with it</source>
        <translation>Seulement ces lignes</translation>
    </message>
    <message>
        <source>Go on</source>
        <translation>Reprendre</translation>
    </message>
    <message>
        <source>Pause</source>
        <translation>Pause</translation>
    </message>
    <message>
        <source>Copy</source>
        <translation>Copier</translation>
    </message>
    <message>
        <source>What is selected, else every line that is shown</source>
        <translation>Ce qui est sélectionné, sinon toutes les lignes affichées</translation>
    </message>
    <message>
        <source>Save…</source>
        <translation>Enregistrer…</translation>
    </message>
    <message>
        <source>Follow again</source>
        <translation>Suivre à nouveau</translation>
    </message>
    <message>
        <source>Save the log</source>
        <translation>Enregistrer le journal</translation>
    </message>
    <message>
        <source>Text files (*.log *.txt)</source>
        <translation>Fichiers texte (*.log *.txt)</translation>
    </message>
    <message>
        <source>All files (*)</source>
        <translation>Tous les fichiers (*)</translation>
    </message>
    <message>
        <source>Not found.</source>
        <translation>Introuvable.</translation>
    </message>
    <message>
        <source>Paused: what is written meanwhile is kept and shown later.</source>
        <translation>En pause&#xa0;: ce qui s’écrit entre-temps est gardé et affiché plus tard.</translation>
    </message>
    <message>
        <source>Every new line is shown as it is written; passwords are taken out.</source>
        <translation>Chaque nouvelle ligne s’affiche dès qu’elle est écrite&#xa0;; les mots de passe sont retirés.</translation>
    </message>
    <message numerus="yes">
        <source>%n line(s)</source>
        <translation>
            <numerusform>%n ligne</numerusform>
            <numerusform>%n lignes</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n older line(s) no longer kept</source>
        <translation>
            <numerusform>%n ligne plus ancienne n’est plus gardée</numerusform>
            <numerusform>%n lignes plus anciennes ne sont plus gardées</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 left out, written faster than they could be shown</source>
        <translation>%1 omis, écrits plus vite qu’ils ne pouvaient être affichés</translation>
    </message>
</context>
<context>
    <name>Gui::MachineAccess</name>
    <message>
        <source>%1 does not answer.</source>
        <translation>%1 ne répond pas.</translation>
    </message>
    <message>
        <source>Guest %1 does not run.</source>
        <translation>La VM %1 ne tourne pas.</translation>
    </message>
    <message>
        <source>No address of a BMC of %1 that speaks IPMI is known.</source>
        <translation>Aucune adresse d’une carte IPMI de %1 n’est connue.</translation>
    </message>
    <message>
        <source>Serial console</source>
        <translation>Console série</translation>
    </message>
    <message>
        <source>Terminal</source>
        <translation>Terminal</translation>
    </message>
    <message>
        <source>Save the diagnostic bundle</source>
        <translation>Enregistrer le dossier de diagnostic</translation>
    </message>
    <message>
        <source>ZIP archives (*.zip)</source>
        <translation>Archives ZIP (*.zip)</translation>
    </message>
    <message>
        <source>Diagnostic bundle</source>
        <translation>Dossier de diagnostic</translation>
    </message>
    <message>
        <source>Saved in %1.</source>
        <translation>Enregistré dans&#xa0;%1.</translation>
    </message>
    <message>
        <source>Passwords were taken out. Names and addresses are in it: look through it before you hand it on.</source>
        <translation>Les mots de passe ont été retirés. Noms et adresses y sont&#xa0;: le parcourir avant de le transmettre.</translation>
    </message>
    <message>
        <source>Serial console through the BMC. To leave: Enter, then ~ and a full stop. The BMC&apos;s password is asked for next.</source>
        <translation>Console série par le BMC. Pour quitter&#xa0;: Entrée, puis ~ et un point. Le mot de passe du BMC est demandé ensuite.</translation>
    </message>
    <message>
        <source>It ended with an error, which stands above. Where somebody else holds the console (SOL payload already active), this frees it:</source>
        <translation>Elle s’est terminée par une erreur, écrite ci-dessus. Quand quelqu’un d’autre tient la console (SOL payload already active), ceci la libère&#xa0;:</translation>
    </message>
    <message>
        <source>Enter closes this terminal.</source>
        <translation>Entrée ferme ce terminal.</translation>
    </message>
    <message>
        <source>System log</source>
        <translation>Journal système</translation>
    </message>
    <message>
        <source>Kernel log</source>
        <translation>Journal du noyau</translation>
    </message>
    <message>
        <source>Cluster log</source>
        <translation>Journal du cluster</translation>
    </message>
    <message>
        <source>Copy the ssh command</source>
        <translation>Copier la commande ssh</translation>
    </message>
    <message>
        <source>Sensors and event log (BMC)</source>
        <translation>Capteurs et événements (BMC)</translation>
    </message>
    <message>
        <source>Web interface of Proxmox VE</source>
        <translation>Interface web de Proxmox VE</translation>
    </message>
    <message>
        <source>Web interface of the BMC (%1)</source>
        <translation>Interface web de la carte IPMI (%1)</translation>
    </message>
    <message>
        <source>Console</source>
        <translation>Console</translation>
    </message>
    <message>
        <source>Console on %1</source>
        <translation>Console sur %1</translation>
    </message>
    <message>
        <source>Serial console (BMC %1)</source>
        <translation>Console série (BMC %1)</translation>
    </message>
    <message>
        <source>Serial console (BMC)</source>
        <translation>Console série (BMC)</translation>
    </message>
</context>
<context>
    <name>Gui::MachineForm</name>
    <message>
        <source>Private key</source>
        <translation>Clé privée</translation>
    </message>
    <message>
        <source>&amp;Address of one node</source>
        <translation>&amp;Adresse d’un nœud</translation>
    </message>
    <message>
        <source>&amp;Port</source>
        <translation>&amp;Port</translation>
    </message>
    <message>
        <source>&amp;Login</source>
        <translation>&amp;Compte</translation>
    </message>
    <message>
        <source>Private &amp;key</source>
        <translation>&amp;Clé privée</translation>
    </message>
    <message>
        <source>&amp;Jump host</source>
        <translation>Hôte de &amp;rebond</translation>
    </message>
    <message>
        <source>agent, then the usual keys, then a password</source>
        <translation>agent, puis les clés usuelles, puis un mot de passe</translation>
    </message>
    <message>
        <source>none, or user@host:port</source>
        <translation>aucun, ou compte@hôte:port</translation>
    </message>
    <message>
        <source>Browse…</source>
        <translation>Parcourir…</translation>
    </message>
    <message>
        <source>Run commands with sudo (the login is not root)</source>
        <translation>Passer par sudo (le compte n’est pas root)</translation>
    </message>
    <message>
        <source>Allow old algorithms for this host</source>
        <translation>Autoriser d’anciens algorithmes pour cet hôte</translation>
    </message>
    <message>
        <source>the usual keys, then a password</source>
        <translation>les clés usuelles, puis un mot de passe</translation>
    </message>
    <message>
        <source>Needed for the OpenSSH of Proxmox VE 3: SHA-1 signatures and older key exchanges.</source>
        <translation>Nécessaire pour l’OpenSSH de Proxmox VE 3&#xa0;: signatures SHA-1 et anciens échanges de clés.</translation>
    </message>
</context>
<context>
    <name>Gui::MachineTable</name>
    <message>
        <source>node</source>
        <translation>nœud</translation>
    </message>
    <message>
        <source>quorum server</source>
        <translation>serveur de quorum</translation>
    </message>
    <message>
        <source>Kind</source>
        <translation>Type</translation>
    </message>
    <message>
        <source>Address</source>
        <translation>Adresse</translation>
    </message>
    <message>
        <source>Port</source>
        <translation>Port</translation>
    </message>
    <message>
        <source>Login</source>
        <translation>Compte</translation>
    </message>
    <message>
        <source>Private key</source>
        <translation>Clé privée</translation>
    </message>
    <message>
        <source>Jump host</source>
        <translation>Rebond</translation>
    </message>
    <message>
        <source>sudo</source>
        <translation>sudo</translation>
    </message>
    <message>
        <source>Old algorithms</source>
        <translation>Anciens algorithmes</translation>
    </message>
    <message>
        <source>Empty: the agent, then the usual keys, then a password.</source>
        <translation>Vide&#xa0;: l’agent, puis les clés usuelles, puis un mot de passe.</translation>
    </message>
    <message>
        <source>A machine of this table, or user@host:port. Empty: none.</source>
        <translation>Une machine de ce tableau, ou compte@hôte:port. Vide&#xa0;: aucun.</translation>
    </message>
    <message>
        <source>Run commands with sudo (the login is not root)</source>
        <translation>Passer par sudo (le compte n’est pas root)</translation>
    </message>
    <message>
        <source>Machines of the cluster</source>
        <translation>Machines du cluster</translation>
    </message>
    <message>
        <source>Needed for the OpenSSH of Proxmox VE 3: SHA-1 signatures and older key exchanges.</source>
        <translation>Nécessaire pour l’OpenSSH de Proxmox VE 3&#xa0;: signatures SHA-1 et échanges de clés anciens.</translation>
    </message>
    <message>
        <source>BMC</source>
        <translation>Carte IPMI</translation>
    </message>
    <message>
        <source>login@address of the card that cuts its power, where no file of the cluster names it. The password is asked for.</source>
        <translation>compte@adresse de la carte qui coupe son alimentation, si aucun fichier du cluster ne l’indique. Le mot de passe est demandé.</translation>
    </message>
    <message>
        <source>Supply</source>
        <translation>Alimentation</translation>
    </message>
    <message>
        <source>Switch</source>
        <translation>Commutateur</translation>
    </message>
    <message>
        <source>What its network and its BMC hang on, likewise.</source>
        <translation>Ce dont dépendent son réseau et sa carte IPMI, de même.</translation>
    </message>
    <message>
        <source>What feeds it: “UPS A”, or “A, B” for two. What hangs on the same one alone is lost together: the Failover verdict includes it.</source>
        <translation>Son alimentation&#xa0;: «&#xa0;Onduleur A&#xa0;», ou «&#xa0;A, B&#xa0;» s’il y en a deux. Ce qui dépend d’une seule et même source tombe ensemble&#xa0;: le verdict de tolérance à la panne en tient compte.</translation>
    </message>
</context>
<context>
    <name>Gui::MainOffers</name>
    <message>
        <source>Fence…</source>
        <translation>Fencer…</translation>
    </message>
    <message>
        <source>Acknowledge…</source>
        <translation>Acquitter…</translation>
    </message>
    <message>
        <source>Power on…</source>
        <translation>Allumer…</translation>
    </message>
    <message>
        <source>Shut down…</source>
        <translation>Arrêter…</translation>
    </message>
    <message>
        <source>Migrate…</source>
        <translation>Migrer…</translation>
    </message>
    <message>
        <source>Start…</source>
        <translation>Démarrer…</translation>
    </message>
    <message>
        <source>Connect…</source>
        <translation>Connecter…</translation>
    </message>
    <message>
        <source>Verify…</source>
        <translation>Vérifier…</translation>
    </message>
    <message>
        <source>Back to %1…</source>
        <translation>Retour sur %1…</translation>
    </message>
</context>
<context>
    <name>Gui::MainWindow</name>
    <message>
        <source>Binôme</source>
        <translation>Binôme</translation>
    </message>
    <message>
        <source>%1 — Binôme</source>
        <translation>%1 — Binôme</translation>
    </message>
    <message numerus="yes">
        <source>%n action(s) running</source>
        <translation>
            <numerusform>%n action en cours</numerusform>
            <numerusform>%n actions en cours</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n action(s)</source>
        <translation>
            <numerusform>%n action</numerusform>
            <numerusform>%n actions</numerusform>
        </translation>
    </message>
    <message>
        <source>&amp;Selected item</source>
        <translation>Élément &amp;sélectionné</translation>
    </message>
    <message>
        <source>Actions that run, and those since the program started</source>
        <translation>Actions en cours, et celles depuis le démarrage du programme</translation>
    </message>
</context>
<context>
    <name>Gui::Manual</name>
    <message>
        <source>Manual</source>
        <translation>Manuel</translation>
    </message>
    <message>
        <source>Search in the manual</source>
        <translation>Chercher dans le manuel</translation>
    </message>
    <message>
        <source>Chapters</source>
        <translation>Chapitres</translation>
    </message>
    <message>
        <source>Page of the manual</source>
        <translation>Page du manuel</translation>
    </message>
</context>
<context>
    <name>Gui::MatrixModel</name>
    <message>
        <source>Checking…</source>
        <translation>Vérification…</translation>
    </message>
    <message>
        <source>Accepted</source>
        <translation>Accepté</translation>
    </message>
    <message>
        <source>Design risk</source>
        <translation>Risque</translation>
    </message>
    <message>
        <source>No match for the filter</source>
        <translation>Aucun résultat pour ce filtre</translation>
    </message>
    <message>
        <source>No running resource found</source>
        <translation>Aucune ressource démarrée trouvée</translation>
    </message>
    <message>
        <source>No running guest found</source>
        <translation>Aucune VM démarrée trouvée</translation>
    </message>
    <message numerus="yes">
        <source>%n resource(s): %1</source>
        <translation>
            <numerusform>%n ressource&#xa0;: %1</numerusform>
            <numerusform>%n ressources&#xa0;: %1</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n guest(s): %1</source>
        <translation>
            <numerusform>%n VM&#xa0;: %1</numerusform>
            <numerusform>%n VM&#xa0;: %1</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>Gui::MenuCorner</name>
    <message>
        <source>Read-only</source>
        <translation>Lecture seule</translation>
    </message>
    <message>
        <source>Operator</source>
        <translation>Opérateur</translation>
    </message>
    <message>
        <source>Administrator</source>
        <translation>Administrateur</translation>
    </message>
    <message>
        <source>Commands (Ctrl+K)</source>
        <translation>Commandes (Ctrl+K)</translation>
    </message>
    <message>
        <source>Role</source>
        <translation>Rôle</translation>
    </message>
    <message>
        <source>Language (Ctrl+Shift+L)</source>
        <translation>Langue (Ctrl+Maj+L)</translation>
    </message>
    <message>
        <source>Language</source>
        <translation>Langue</translation>
    </message>
</context>
<context>
    <name>Gui::MenuEntries</name>
    <message>
        <source>Fence</source>
        <translation>Fencer</translation>
    </message>
    <message>
        <source>Power on</source>
        <translation>Allumer</translation>
    </message>
    <message>
        <source>Power off</source>
        <translation>Couper l’alimentation</translation>
    </message>
    <message>
        <source>Power cycle</source>
        <translation>Éteindre et rallumer</translation>
    </message>
    <message>
        <source>Hard reset</source>
        <translation>Réinitialiser</translation>
    </message>
    <message>
        <source>Shut down through the BMC</source>
        <translation>Arrêter via la carte IPMI</translation>
    </message>
    <message>
        <source>Blink the identification LED</source>
        <translation>Allumer le voyant d’identification</translation>
    </message>
    <message>
        <source>Migrate</source>
        <translation>Migrer</translation>
    </message>
    <message>
        <source>Migrate all guests</source>
        <translation>Migrer toutes les VM</translation>
    </message>
    <message>
        <source>Enter maintenance</source>
        <translation>Mettre en maintenance</translation>
    </message>
    <message>
        <source>Leave maintenance</source>
        <translation>Sortir de maintenance</translation>
    </message>
    <message>
        <source>Stop the HA manager</source>
        <translation>Arrêter le gestionnaire HA</translation>
    </message>
    <message>
        <source>Start the HA manager</source>
        <translation>Démarrer le gestionnaire HA</translation>
    </message>
    <message>
        <source>Leave the cluster</source>
        <translation>Quitter le cluster</translation>
    </message>
    <message>
        <source>Join the cluster</source>
        <translation>Rejoindre le cluster</translation>
    </message>
    <message>
        <source>Reboot</source>
        <translation>Redémarrer</translation>
    </message>
    <message>
        <source>Shut down</source>
        <translation>Arrêter</translation>
    </message>
    <message>
        <source>Stop, this node first</source>
        <translation>Arrêter, ce nœud en premier</translation>
    </message>
    <message>
        <source>Start, this node first</source>
        <translation>Démarrer, ce nœud en premier</translation>
    </message>
    <message>
        <source>Start</source>
        <translation>Démarrer</translation>
    </message>
    <message>
        <source>Force stop</source>
        <translation>Forcer l’arrêt</translation>
    </message>
    <message>
        <source>Relocate (with restart)</source>
        <translation>Déplacer (avec redémarrage)</translation>
    </message>
    <message>
        <source>Restart</source>
        <translation>Redémarrer</translation>
    </message>
    <message>
        <source>Freeze</source>
        <translation>Geler</translation>
    </message>
    <message>
        <source>Unfreeze</source>
        <translation>Dégeler</translation>
    </message>
    <message>
        <source>Recover from failure</source>
        <translation>Rétablir après un échec</translation>
    </message>
    <message>
        <source>Acknowledge fencing</source>
        <translation>Acquitter le fencing</translation>
    </message>
    <message>
        <source>Force quorum</source>
        <translation>Forcer le quorum</translation>
    </message>
    <message>
        <source>Connect</source>
        <translation>Connecter</translation>
    </message>
    <message>
        <source>Disconnect</source>
        <translation>Déconnecter</translation>
    </message>
    <message>
        <source>Pause the resync</source>
        <translation>Suspendre la resynchronisation</translation>
    </message>
    <message>
        <source>Resume the resync</source>
        <translation>Reprendre la resynchronisation</translation>
    </message>
    <message>
        <source>Verify</source>
        <translation>Vérifier</translation>
    </message>
    <message>
        <source>Resync differing blocks</source>
        <translation>Resynchroniser les blocs différents</translation>
    </message>
    <message>
        <source>Invalidate</source>
        <translation>Invalider</translation>
    </message>
    <message>
        <source>Make Primary</source>
        <translation>Passer en Primary</translation>
    </message>
    <message>
        <source>Make Secondary</source>
        <translation>Passer en Secondary</translation>
    </message>
    <message>
        <source>Attach the disk</source>
        <translation>Attacher le disque</translation>
    </message>
    <message>
        <source>Detach the disk</source>
        <translation>Détacher le disque</translation>
    </message>
    <message>
        <source>Apply the configuration</source>
        <translation>Appliquer la configuration</translation>
    </message>
    <message>
        <source>Configured rate</source>
        <translation>Débit configuré</translation>
    </message>
    <message>
        <source>Add to HA</source>
        <translation>Ajouter à la HA</translation>
    </message>
    <message>
        <source>Remove from HA</source>
        <translation>Retirer de la HA</translation>
    </message>
    <message>
        <source>Disarm HA</source>
        <translation>Désarmer la HA</translation>
    </message>
    <message>
        <source>Arm HA</source>
        <translation>Réarmer la HA</translation>
    </message>
    <message>
        <source>Clear constraints</source>
        <translation>Lever les contraintes</translation>
    </message>
    <message>
        <source>Test a power loss</source>
        <translation>Tester une coupure de courant</translation>
    </message>
    <message>
        <source>Test a network loss</source>
        <translation>Tester une coupure réseau</translation>
    </message>
    <message>
        <source>Move all resources</source>
        <translation>Déplacer toutes les ressources</translation>
    </message>
    <message>
        <source>Enter standby</source>
        <translation>Mettre en standby</translation>
    </message>
    <message>
        <source>Leave standby</source>
        <translation>Sortir du standby</translation>
    </message>
    <message>
        <source>Enter maintenance mode</source>
        <translation>Activer le mode maintenance</translation>
    </message>
    <message>
        <source>Leave maintenance mode</source>
        <translation>Quitter le mode maintenance</translation>
    </message>
    <message>
        <source>Move</source>
        <translation>Déplacer</translation>
    </message>
    <message>
        <source>Enable</source>
        <translation>Activer</translation>
    </message>
    <message>
        <source>Disable</source>
        <translation>Désactiver</translation>
    </message>
    <message>
        <source>Unmanage</source>
        <translation>Ne plus gérer</translation>
    </message>
    <message>
        <source>Manage</source>
        <translation>Gérer</translation>
    </message>
    <message>
        <source>Clean up</source>
        <translation>Effacer les échecs</translation>
    </message>
    <message>
        <source>On %1</source>
        <translation>Sur %1</translation>
    </message>
    <message>
        <source>Resync rate</source>
        <translation>Débit de resynchronisation</translation>
    </message>
    <message>
        <source>Advanced</source>
        <translation>Avancé</translation>
    </message>
    <message>
        <source>Cluster services</source>
        <translation>Services du cluster</translation>
    </message>
    <message>
        <source>Whole cluster</source>
        <translation>Tout le cluster</translation>
    </message>
    <message>
        <source>More</source>
        <translation>Plus</translation>
    </message>
    <message>
        <source>Power</source>
        <translation>Alimentation</translation>
    </message>
    <message>
        <source>High availability</source>
        <translation>Haute disponibilité</translation>
    </message>
    <message>
        <source>Replication</source>
        <translation>Réplication</translation>
    </message>
</context>
<context>
    <name>Gui::NodeGauges</name>
    <message>
        <source>RAM</source>
        <translation>RAM</translation>
    </message>
    <message>
        <source>%1 / %2 GiB</source>
        <translation>%1 / %2 Gio</translation>
    </message>
    <message>
        <source>CPU</source>
        <translation>CPU</translation>
    </message>
</context>
<context>
    <name>Gui::NodeModel</name>
    <message>
        <source>Machine</source>
        <translation>Machine</translation>
    </message>
    <message>
        <source>State</source>
        <translation>État</translation>
    </message>
    <message>
        <source>Last seen</source>
        <translation>Vu</translation>
    </message>
    <message>
        <source>Votes</source>
        <translation>Votes</translation>
    </message>
    <message>
        <source>Power</source>
        <translation>Alimentation</translation>
    </message>
    <message>
        <source>member</source>
        <translation>membre</translation>
    </message>
    <message>
        <source>not a member</source>
        <translation>non membre</translation>
    </message>
    <message>
        <source>running</source>
        <translation>actif</translation>
    </message>
    <message>
        <source>not responding</source>
        <translation>sans réponse</translation>
    </message>
    <message>
        <source>Uptime</source>
        <translation>Uptime</translation>
    </message>
    <message>
        <source>HA manager</source>
        <translation>Service HA</translation>
    </message>
    <message>
        <source>Fence domain</source>
        <translation>Domaine de fencing</translation>
    </message>
    <message>
        <source>Config</source>
        <translation>Config.</translation>
    </message>
</context>
<context>
    <name>Gui::OpenClusters</name>
    <message>
        <source>No cluster is open.</source>
        <translation>Aucun cluster n’est ouvert.</translation>
    </message>
    <message>
        <source>This is a recording: nothing can be done to the cluster.</source>
        <translation>C’est un enregistrement&#xa0;: rien ne peut être fait sur le cluster.</translation>
    </message>
</context>
<context>
    <name>Gui::OpenRecording</name>
    <message>
        <source>%1, recording</source>
        <translation>%1, enregistrement</translation>
    </message>
</context>
<context>
    <name>Gui::OpenSessions</name>
    <message>
        <source>%1 cannot be opened: %2</source>
        <translation>%1 ne peut pas être ouvert&#xa0;: %2</translation>
    </message>
</context>
<context>
    <name>Gui::OpenedConf</name>
    <message>
        <source>being read from %1…</source>
        <translation>lecture depuis&#xa0;%1…</translation>
    </message>
    <message>
        <source>not read yet</source>
        <translation>pas encore lu</translation>
    </message>
    <message>
        <source>running: %1</source>
        <translation>en service&#xa0;:&#xa0;%1</translation>
    </message>
    <message>
        <source>committed: %1</source>
        <translation>validée&#xa0;:&#xa0;%1</translation>
    </message>
    <message>
        <source>one is pending</source>
        <translation>une autre est en attente</translation>
    </message>
    <message>
        <source>changed, not activated</source>
        <translation>modifiée, non activée</translation>
    </message>
    <message>
        <source>as on %1</source>
        <translation>comme sur&#xa0;%1</translation>
    </message>
</context>
<context>
    <name>Gui::Options</name>
    <message>
        <source>Open the training cluster.</source>
        <translation>Ouvrir le cluster d’entraînement.</translation>
    </message>
    <message>
        <source>Save a picture of every screen, in every language and theme, and end.</source>
        <translation>Enregistrer une image de chaque écran, dans chaque langue et chaque thème, puis quitter.</translation>
    </message>
    <message>
        <source>Language of this run.</source>
        <translation>Langue pour cette fois.</translation>
    </message>
    <message>
        <source>Theme of this run.</source>
        <translation>Thème pour cette fois.</translation>
    </message>
    <message>
        <source>Console for two-node high-availability clusters.</source>
        <translation>Console pour clusters de haute disponibilité à deux nœuds.</translation>
    </message>
    <message>
        <source>Name or file of a cluster to open.</source>
        <translation>Nom ou fichier d’un cluster à ouvrir.</translation>
    </message>
    <message>
        <source>Show a recording; no cluster is reached.</source>
        <translation>Montrer un enregistrement&#xa0;; aucun cluster n’est contacté.</translation>
    </message>
    <message>
        <source>Show this help.</source>
        <translation>Afficher cette aide.</translation>
    </message>
    <message>
        <source>Show the version.</source>
        <translation>Afficher la version.</translation>
    </message>
</context>
<context>
    <name>Gui::Panel</name>
    <message>
        <source>Replication</source>
        <translation>Réplication</translation>
    </message>
    <message>
        <source>Guests</source>
        <translation>VM</translation>
    </message>
    <message>
        <source>Machines</source>
        <translation>Machines</translation>
    </message>
    <message>
        <source>Power and fencing</source>
        <translation>Alimentation, fencing</translation>
    </message>
    <message>
        <source>Configuration</source>
        <translation>Configuration</translation>
    </message>
    <message>
        <source>Events</source>
        <translation>Événements</translation>
    </message>
    <message>
        <source>Exercises</source>
        <translation>Exercices</translation>
    </message>
    <message>
        <source>&amp;Replication</source>
        <translation>&amp;Réplication</translation>
    </message>
    <message>
        <source>&amp;Guests</source>
        <translation>&amp;VM</translation>
    </message>
    <message>
        <source>&amp;Machines</source>
        <translation>&amp;Machines</translation>
    </message>
    <message>
        <source>&amp;Power and fencing</source>
        <translation>A&amp;limentation, fencing</translation>
    </message>
    <message>
        <source>&amp;Events</source>
        <translation>&amp;Événements</translation>
    </message>
    <message>
        <source>Overview</source>
        <translation>Vue d’ensemble</translation>
    </message>
    <message>
        <source>&amp;Overview</source>
        <translation>&amp;Vue d’ensemble</translation>
    </message>
    <message>
        <source>Health checks</source>
        <translation>Contrôles</translation>
    </message>
    <message>
        <source>&amp;Health checks</source>
        <translation>C&amp;ontrôles</translation>
    </message>
    <message>
        <source>&amp;Configuration</source>
        <translation>&amp;Configuration</translation>
    </message>
    <message>
        <source>Audit log</source>
        <translation>Journal d’audit</translation>
    </message>
    <message>
        <source>&amp;Audit log</source>
        <translation>&amp;Journal d’audit</translation>
    </message>
    <message>
        <source>E&amp;xercises</source>
        <translation>E&amp;xercices</translation>
    </message>
    <message>
        <source>Failover</source>
        <translation>Bascule</translation>
    </message>
    <message>
        <source>Fai&amp;lover</source>
        <translation>&amp;Bascule</translation>
    </message>
    <message>
        <source>No guests found.
They appear once a node reports them. If some are missing, check the connections on the Machines page.</source>
        <translation>Aucune VM trouvée.
Elles s’affichent dès qu’un nœud les signale. S’il en manque, vérifiez les connexions sur la page Machines.</translation>
    </message>
    <message>
        <source>No machines.
Edit the cluster to add its nodes.</source>
        <translation>Aucune machine.
Modifiez le cluster pour ajouter ses nœuds.</translation>
    </message>
    <message>
        <source>No BMC has been checked.
BMC addresses come from the fencing configuration. To add one yourself, edit the cluster.</source>
        <translation>Aucune carte IPMI n’a été testée.
Leurs adresses proviennent de la configuration du fencing. Pour en ajouter une, modifiez le cluster.</translation>
    </message>
    <message>
        <source>No events yet.
State changes of nodes, guests and replication are listed here while the cluster is open.</source>
        <translation>Aucun événement pour l’instant.
Les changements d’état des nœuds, des VM et de la réplication s’affichent ici tant que le cluster est ouvert.</translation>
    </message>
    <message>
        <source>No errors or warnings.
Checks run automatically on the data that the nodes report.</source>
        <translation>Aucune erreur ni aucun avertissement.
Les contrôles s’exécutent automatiquement sur les données remontées par les nœuds.</translation>
    </message>
</context>
<context>
    <name>Gui::PartsEditor</name>
    <message>
        <source>BMC of %1</source>
        <translation>Carte IPMI de&#xa0;%1</translation>
    </message>
    <message>
        <source>%1 and its BMC</source>
        <translation>%1 et sa carte IPMI</translation>
    </message>
    <message>
        <source>Add a power supply</source>
        <translation>Ajouter une alimentation</translation>
    </message>
    <message>
        <source>Add a switch</source>
        <translation>Ajouter un commutateur</translation>
    </message>
    <message>
        <source>Rename…</source>
        <translation>Renommer…</translation>
    </message>
    <message>
        <source>Remove</source>
        <translation>Enlever</translation>
    </message>
    <message>
        <source>Power supply %1</source>
        <translation>Alimentation %1</translation>
    </message>
    <message>
        <source>Switch %1</source>
        <translation>Commutateur %1</translation>
    </message>
    <message>
        <source>Rename %1</source>
        <translation>Renommer %1</translation>
    </message>
    <message>
        <source>Name</source>
        <translation>Nom</translation>
    </message>
    <message>
        <source>Undo</source>
        <translation>Annuler</translation>
    </message>
    <message>
        <source>Add the PDUs used for fencing: %1</source>
        <translation>Ajouter les PDU utilisés pour le fencing&#xa0;: %1</translation>
    </message>
</context>
<context>
    <name>Gui::PlanView</name>
    <message>
        <source>FINDINGS</source>
        <translation>CONSTATATIONS</translation>
    </message>
    <message>
        <source>STEPS</source>
        <translation>ÉTAPES</translation>
    </message>
    <message>
        <source>The plan</source>
        <translation>Le plan</translation>
    </message>
</context>
<context>
    <name>Gui::PolicyModel</name>
    <message>
        <source>%1, line %2</source>
        <translation>%1, ligne %2</translation>
    </message>
    <message>
        <source>Resource</source>
        <translation>Ressource</translation>
    </message>
    <message>
        <source>Option</source>
        <translation>Option</translation>
    </message>
    <message>
        <source>Value</source>
        <translation>Valeur</translation>
    </message>
    <message>
        <source>DRBD default</source>
        <translation>Valeur par défaut de DRBD</translation>
    </message>
    <message>
        <source>Effect</source>
        <translation>Effet</translation>
    </message>
    <message>
        <source>Set in</source>
        <translation>Défini dans</translation>
    </message>
</context>
<context>
    <name>Gui::PowerModel</name>
    <message>
        <source>BMC of</source>
        <translation>BMC de</translation>
    </message>
    <message>
        <source>Power</source>
        <translation>Alimentation</translation>
    </message>
    <message>
        <source>Fence device</source>
        <translation>Équipement de fencing</translation>
    </message>
    <message>
        <source>Checked from</source>
        <translation>Testé depuis</translation>
    </message>
    <message>
        <source>Last check</source>
        <translation>Dernier test</translation>
    </message>
    <message>
        <source>Response time</source>
        <translation>Temps de réponse</translation>
    </message>
    <message>
        <source>Error</source>
        <translation>Erreur</translation>
    </message>
</context>
<context>
    <name>Gui::ProgramLock</name>
    <message>
        <source>Locked</source>
        <translation>Verrouillé</translation>
    </message>
    <message>
        <source>Everybody is an observer; Ctrl+L unlocks the program</source>
        <translation>Chacun est observateur&#xa0;; Ctrl+L déverrouille le programme</translation>
    </message>
    <message>
        <source>The program is locked: Ctrl+L unlocks it.</source>
        <translation>Le programme est verrouillé&#xa0;: Ctrl+L le déverrouille.</translation>
    </message>
</context>
<context>
    <name>Gui::ProgramLogView</name>
    <message>
        <source>Log of the program</source>
        <translation>Journal technique</translation>
    </message>
    <message>
        <source>Only lines with these words</source>
        <translation>Seulement les lignes avec ces mots</translation>
    </message>
    <message>
        <source>Only warnings and errors</source>
        <translation>Seulement les avertissements et les erreurs</translation>
    </message>
    <message>
        <source>Read again</source>
        <translation>Relire</translation>
    </message>
    <message>
        <source>Copy</source>
        <translation>Copier</translation>
    </message>
    <message>
        <source>What is selected, else every line that is shown</source>
        <translation>Ce qui est sélectionné, sinon toutes les lignes affichées</translation>
    </message>
    <message>
        <source>Save…</source>
        <translation>Enregistrer…</translation>
    </message>
    <message>
        <source>Save the log of the program</source>
        <translation>Enregistrer le journal technique</translation>
    </message>
    <message>
        <source>Saved as %1.</source>
        <translation>Enregistré sous %1.</translation>
    </message>
    <message numerus="yes">
        <source>%1 of %n line(s) noted since the program started; at most 2,000 are kept. What looks like a password is left out.</source>
        <translation>
            <numerusform>%1 ligne sur %n notée depuis le démarrage du programme&#xa0;; 2 000 au plus sont gardées. Ce qui ressemble à un mot de passe est omis.</numerusform>
            <numerusform>%1 des %n lignes notées depuis le démarrage du programme&#xa0;; 2 000 au plus sont gardées. Ce qui ressemble à un mot de passe est omis.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>Gui::RepairFollowUp</name>
    <message>
        <source>Saved version</source>
        <translation>Version sauvegardée</translation>
    </message>
    <message>
        <source>from %1, saved on %2</source>
        <translation>celle de %1, sauvegardée le %2</translation>
    </message>
    <message>
        <source>Current version</source>
        <translation>Version actuelle</translation>
    </message>
    <message>
        <source>Files</source>
        <translation>Fichiers</translation>
    </message>
    <message>
        <source>A restore is recommended: the saved copy holds the newest data.</source>
        <translation>La restauration est recommandée&#xa0;: la copie de secours contient les données les plus récentes.</translation>
    </message>
    <message>
        <source>A restore is not recommended. %1</source>
        <translation>La restauration est déconseillée. %1</translation>
    </message>
    <message>
        <source>Finish the repair of %1…</source>
        <translation>Terminer la réparation de %1…</translation>
    </message>
    <message>
        <source>Repair of %1 is not finished</source>
        <translation>Réparation de %1 inachevée</translation>
    </message>
    <message>
        <source>If no console is running it, finish it. It continues where it stopped.</source>
        <translation>Si aucune console ne l’exécute, terminez-la. Elle reprend là où elle s’est arrêtée.</translation>
    </message>
    <message>
        <source>Restore…</source>
        <translation>Restaurer…</translation>
    </message>
    <message>
        <source>Restore anyway…</source>
        <translation>Restaurer quand même…</translation>
    </message>
    <message>
        <source>Drop the copy…</source>
        <translation>Abandonner la copie…</translation>
    </message>
    <message>
        <source>%1: saved copy</source>
        <translation>%1&#xa0;: copie de secours</translation>
    </message>
    <message>
        <source>Acknowledge…</source>
        <translation>Acquitter…</translation>
    </message>
</context>
<context>
    <name>Gui::ReplayBar</name>
    <message>
        <source>× %1</source>
        <translation>× %1</translation>
    </message>
    <message>
        <source>Speed</source>
        <translation>Vitesse</translation>
    </message>
    <message>
        <source>Position in the recording</source>
        <translation>Position dans l’enregistrement</translation>
    </message>
    <message>
        <source>Hatched: nothing was recorded then</source>
        <translation>Hachuré&#xa0;: rien n’a été enregistré alors</translation>
    </message>
    <message>
        <source>Nothing can be done to the cluster from here.</source>
        <translation>D’ici, rien ne peut être fait sur le cluster.</translation>
    </message>
    <message>
        <source>The curves are being made.</source>
        <translation>Calcul des courbes en cours.</translation>
    </message>
    <message>
        <source>Recording</source>
        <translation>Enregistrement</translation>
    </message>
    <message>
        <source>Pause</source>
        <translation>Pause</translation>
    </message>
    <message>
        <source>Play</source>
        <translation>Lecture</translation>
    </message>
    <message>
        <source>%1, %2 of %3</source>
        <translation>%1, %2 sur %3</translation>
    </message>
    <message>
        <source>d MMM yyyy</source>
        <translation>d MMM yyyy</translation>
    </message>
    <message>
        <source>The recording is still being written, or was cut short.</source>
        <translation>L’enregistrement est encore en cours d’écriture, ou a été interrompu.</translation>
    </message>
</context>
<context>
    <name>Gui::ReplicationFacts</name>
    <message>
        <source>since %1: %2</source>
        <translation>depuis %1&#xa0;: %2</translation>
    </message>
    <message>
        <source>not known</source>
        <translation>inconnu</translation>
    </message>
    <message>
        <source>none in the kernel log</source>
        <translation>aucune dans le journal du noyau</translation>
    </message>
    <message>
        <source>no kernel log was read</source>
        <translation>journal du noyau non lu</translation>
    </message>
    <message>
        <source>not known yet</source>
        <translation>pas encore connu</translation>
    </message>
    <message>
        <source>done</source>
        <translation>terminé</translation>
    </message>
    <message>
        <source>stalled since %1</source>
        <translation>à l’arrêt depuis %1</translation>
    </message>
    <message>
        <source>at least %1</source>
        <translation>au moins %1</translation>
    </message>
    <message>
        <source>%1 to %2</source>
        <translation>de %1 à %2</translation>
    </message>
    <message>
        <source>%1 differed</source>
        <translation>%1 de différence</translation>
    </message>
    <message>
        <source>no difference</source>
        <translation>aucune différence</translation>
    </message>
    <message>
        <source>%1 out of sync</source>
        <translation>%1 d’écart</translation>
    </message>
</context>
<context>
    <name>Gui::ReplicationPanel</name>
    <message>
        <source>Policies</source>
        <translation>Règles</translation>
    </message>
    <message>
        <source>No replication data.
Resources and jobs appear here once a node reports them. If none do, check the connections on the Machines page.</source>
        <translation>Aucune donnée de réplication.
Les ressources et les tâches s’affichent dès qu’un nœud les signale. Sinon, vérifiez les connexions sur la page Machines.</translation>
    </message>
    <message>
        <source>This cluster has no DRBD resource and no ZFS replication job.
That is normal with shared storage. Guests on local disks need replication to fail over.</source>
        <translation>Ce cluster n’a ni ressource DRBD ni tâche de réplication ZFS.
C’est normal avec un stockage partagé. Une VM sur disque local doit être répliquée pour pouvoir basculer.</translation>
    </message>
    <message>
        <source>Replication jobs</source>
        <translation>Tâches de réplication</translation>
    </message>
    <message>
        <source>Graphs</source>
        <translation>Graphiques</translation>
    </message>
    <message>
        <source>DRBD policies</source>
        <translation>Règles DRBD</translation>
    </message>
    <message>
        <source>Jobs</source>
        <translation>Tâches</translation>
    </message>
    <message>
        <source>DRBD resources</source>
        <translation>Ressources DRBD</translation>
    </message>
    <message>
        <source>The DRBD configuration has not been read.
If it does not appear, check the connections on the Machines page.</source>
        <translation>La configuration de DRBD n’a pas été lue.
Si elle n’apparaît pas, vérifiez les connexions sur la page Machines.</translation>
    </message>
</context>
<context>
    <name>Gui::ResourceButtons</name>
    <message>
        <source>Repair…</source>
        <translation>Réparer…</translation>
    </message>
    <message>
        <source>Connect…</source>
        <translation>Connecter…</translation>
    </message>
    <message>
        <source>Pause…</source>
        <translation>Pause…</translation>
    </message>
    <message>
        <source>Resume…</source>
        <translation>Reprendre…</translation>
    </message>
    <message>
        <source>Rate…</source>
        <translation>Débit…</translation>
    </message>
    <message>
        <source>Verify…</source>
        <translation>Vérifier…</translation>
    </message>
    <message>
        <source>Configured rate</source>
        <translation>Débit configuré</translation>
    </message>
</context>
<context>
    <name>Gui::Resync</name>
    <message>
        <source>%1 left</source>
        <translation>Reste %1</translation>
    </message>
    <message>
        <source>at the configured rate of %1</source>
        <translation>au débit configuré de %1</translation>
    </message>
    <message>
        <source>Paused</source>
        <translation>En pause</translation>
    </message>
    <message>
        <source>Stalled</source>
        <translation>Bloquée</translation>
    </message>
    <message>
        <source>Estimating the end…</source>
        <translation>Estimation de la fin…</translation>
    </message>
    <message>
        <source>Time left: %1</source>
        <translation>Temps restant&#xa0;: %1</translation>
    </message>
    <message>
        <source>Done at about %1</source>
        <translation>Fin prévue vers %1</translation>
    </message>
    <message>
        <source>Done around %1</source>
        <translation>Fin prévue le %1</translation>
    </message>
</context>
<context>
    <name>Gui::RoleMenu</name>
    <message>
        <source>My r&amp;ole here</source>
        <translation>Mon rô&amp;le ici</translation>
    </message>
    <message>
        <source>&amp;Observer: nothing can be changed</source>
        <translation>&amp;Observateur&#xa0;: rien ne peut être modifié</translation>
    </message>
    <message>
        <source>O&amp;perator: runs plans</source>
        <translation>O&amp;pérateur&#xa0;: exécute des plans</translation>
    </message>
    <message>
        <source>&amp;Administrator: may also override a safety block, with a reason</source>
        <translation>&amp;Administrateur&#xa0;: peut aussi lever un blocage de sécurité, avec un motif</translation>
    </message>
</context>
<context>
    <name>Gui::RunButtons</name>
    <message>
        <source>Call it back</source>
        <translation>Annuler la migration</translation>
    </message>
    <message>
        <source>Stop waiting</source>
        <translation>Ne plus attendre</translation>
    </message>
    <message>
        <source>Cancel the action</source>
        <translation>Annuler l’action</translation>
    </message>
    <message>
        <source>It stops as soon as the step that runs has ended.</source>
        <translation>Elle s’arrête dès que l’étape en cours est terminée.</translation>
    </message>
    <message>
        <source>It is being cancelled.</source>
        <translation>Annulation en cours.</translation>
    </message>
    <message>
        <source>Past the point of no return: it can no longer be cancelled.</source>
        <translation>Le point de non-retour est passé&#xa0;: l’annulation n’est plus possible.</translation>
    </message>
    <message>
        <source>Nothing more is sent: Binôme only waits for the result. You may stop waiting, so that the cluster is free for other actions.</source>
        <translation>Plus rien n’est envoyé&#xa0;: Binôme attend seulement le résultat. On peut cesser d’attendre, pour libérer le cluster pour d’autres actions.</translation>
    </message>
    <message>
        <source>A cancel now lets the step that runs end, and begins no other.</source>
        <translation>Annuler maintenant laisse finir l’étape en cours et n’en commence pas d’autre.</translation>
    </message>
    <message>
        <source>It is being called back as soon as QEMU copies; then it is checked where the guest runs.</source>
        <translation>Rappel en cours, dès que QEMU copie&#xa0;; l’endroit où tourne la VM est vérifié ensuite.</translation>
    </message>
    <message>
        <source>A guest that moves can still be called back.</source>
        <translation>La migration peut encore être annulée.</translation>
    </message>
    <message>
        <source>It cannot be called back: %1.</source>
        <translation>Elle ne peut pas être annulée&#xa0;: %1.</translation>
    </message>
    <message numerus="yes">
        <source>If you stop waiting, the remaining %n step(s) will not run.</source>
        <translation>
            <numerusform>Si vous cessez d’attendre, %n étape restante ne sera pas exécutée.</numerusform>
            <numerusform>Si vous cessez d’attendre, les %n étapes restantes ne seront pas exécutées.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>Gui::Scenario</name>
    <message>
        <source>%1 crashes or loses power</source>
        <translation>%1 plante ou s’éteint</translation>
    </message>
    <message>
        <source>%1 loses its network</source>
        <translation>%1 perd son réseau</translation>
    </message>
    <message>
        <source>Quorum server fails</source>
        <translation>Le serveur de quorum tombe</translation>
    </message>
    <message>
        <source>Replication link is cut</source>
        <translation>Le lien de réplication est coupé</translation>
    </message>
    <message>
        <source>Cluster link is cut</source>
        <translation>Le lien du cluster est coupé</translation>
    </message>
    <message>
        <source>BMC of %1 fails</source>
        <translation>Le BMC de %1 tombe</translation>
    </message>
    <message>
        <source>quorum server</source>
        <translation>serveur de quorum</translation>
    </message>
    <message>
        <source>replication link</source>
        <translation>lien de réplication</translation>
    </message>
    <message>
        <source>BMC of %1</source>
        <translation>BMC de %1</translation>
    </message>
    <message>
        <source>%1 fails</source>
        <translation>%1 tombe en panne</translation>
    </message>
    <message>
        <source>%1 loses power, with its BMC</source>
        <translation>%1 et son BMC sont hors tension</translation>
    </message>
    <message>
        <source>Loss of %1, then %2</source>
        <translation>Panne&#xa0;: %1, puis %2</translation>
    </message>
</context>
<context>
    <name>Gui::ScenarioSteps</name>
    <message numerus="yes">
        <source>%n resource(s)</source>
        <translation>
            <numerusform>%n ressource</numerusform>
            <numerusform>%n ressources</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n guest(s)</source>
        <translation>
            <numerusform>%n VM</numerusform>
            <numerusform>%n VM</numerusform>
        </translation>
    </message>
    <message>
        <source>Quorum</source>
        <translation>Quorum</translation>
    </message>
    <message>
        <source>HA manager</source>
        <translation>Gestionnaire HA</translation>
    </message>
    <message>
        <source>Fencing</source>
        <translation>Fencing</translation>
    </message>
    <message>
        <source>Placement</source>
        <translation>Placement</translation>
    </message>
    <message>
        <source>Storage</source>
        <translation>Stockage</translation>
    </message>
    <message>
        <source>Network</source>
        <translation>Réseau</translation>
    </message>
    <message>
        <source>Memory</source>
        <translation>Mémoire</translation>
    </message>
    <message numerus="yes">
        <source>%n more line(s). Use the filter to see them.</source>
        <translation>
            <numerusform>%n autre ligne. Utilisez le filtre pour l’afficher.</numerusform>
            <numerusform>%n autres lignes. Utilisez le filtre pour les afficher.</numerusform>
        </translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1&#xa0;: %2</translation>
    </message>
    <message>
        <source>Evidence</source>
        <translation>Source</translation>
    </message>
    <message>
        <source>Unchecked: the last poll is too old</source>
        <translation>Non vérifié&#xa0;: la dernière interrogation est trop ancienne</translation>
    </message>
    <message>
        <source>%1 (%2)</source>
        <translation>%1 (%2)</translation>
    </message>
    <message>
        <source>Unchecked: %1</source>
        <translation>Non vérifié&#xa0;: %1</translation>
    </message>
    <message>
        <source>Not met: %1</source>
        <translation>Non satisfait&#xa0;: %1</translation>
    </message>
</context>
<context>
    <name>Gui::SecretPrompt</name>
    <message>
        <source>Log in to %1</source>
        <translation>Connexion à %1</translation>
    </message>
    <message>
        <source>Password for %1</source>
        <translation>Mot de passe pour %1</translation>
    </message>
    <message>
        <source>Login: %1</source>
        <translation>Compte&#xa0;: %1</translation>
    </message>
    <message>
        <source>Passphrase of the key</source>
        <translation>Phrase de passe de la clé</translation>
    </message>
    <message>
        <source>Key file: %1</source>
        <translation>Fichier de clé&#xa0;: %1</translation>
    </message>
    <message>
        <source>%1 asks</source>
        <translation>%1 demande</translation>
    </message>
    <message>
        <source>The last answer was refused.</source>
        <translation>La réponse précédente a été refusée.</translation>
    </message>
    <message>
        <source>Keep it in the system&apos;s keychain</source>
        <translation>Le garder dans le trousseau du système</translation>
    </message>
    <message>
        <source>Log in</source>
        <translation>Se connecter</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Annuler</translation>
    </message>
    <message>
        <source>Password for the BMC of %1</source>
        <translation>Mot de passe de la carte IPMI de %1</translation>
    </message>
    <message>
        <source>%1 says:</source>
        <translation>%1 dit&#xa0;:</translation>
    </message>
    <message>
        <source>With it this computer can see whether %1 is off, and switch it on. Login: %2</source>
        <translation>Avec lui, cet ordinateur voit si %1 est éteint et peut l’allumer. Compte&#xa0;: %2</translation>
    </message>
</context>
<context>
    <name>Gui::SequenceView</name>
    <message>
        <source>Requirements for a restart</source>
        <translation>Prérequis de la relance</translation>
    </message>
    <message>
        <source>Hide evidence</source>
        <translation>Masquer la source</translation>
    </message>
    <message>
        <source>Evidence</source>
        <translation>Source</translation>
    </message>
</context>
<context>
    <name>Gui::SettingsDialog</name>
    <message>
        <source>Settings</source>
        <translation>Réglages</translation>
    </message>
    <message>
        <source>&amp;Language</source>
        <translation>&amp;Langue</translation>
    </message>
    <message>
        <source>&amp;Theme</source>
        <translation>&amp;Thème</translation>
    </message>
    <message>
        <source>&amp;Font of outputs</source>
        <translation>&amp;Police des sorties</translation>
    </message>
    <message>
        <source>Si&amp;ze of outputs</source>
        <translation>&amp;Corps des sorties</translation>
    </message>
    <message>
        <source>As the system</source>
        <translation>Comme le système</translation>
    </message>
    <message>
        <source>Light</source>
        <translation>Clair</translation>
    </message>
    <message>
        <source>Dark</source>
        <translation>Sombre</translation>
    </message>
    <message>
        <source>No animation</source>
        <translation>Sans animation</translation>
    </message>
    <message>
        <source>Open the last cluster at start</source>
        <translation>Ouvrir le dernier cluster au démarrage</translation>
    </message>
    <message>
        <source> pt</source>
        <translation>&#xa0;pt</translation>
    </message>
    <message>
        <source>Changes take effect at once. Passwords are never stored here: the system&apos;s keychain keeps those that you choose to keep.</source>
        <translation>Les changements prennent effet aussitôt. Les mots de passe ne sont jamais gardés ici&#xa0;: le trousseau du système garde ceux que vous choisissez de garder.</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>Fermer</translation>
    </message>
    <message>
        <source>Sign of the worst verdict in the system&apos;s tray</source>
        <translation>Verdict en zone de notification</translation>
    </message>
    <message>
        <source>This desktop has no tray.</source>
        <translation>Ce bureau n’a pas de zone de notification.</translation>
    </message>
    <message>
        <source>At start, once a day at most, the address is asked for the newest version. It learns nothing, and nothing is downloaded or installed.</source>
        <translation>Au démarrage, une fois par jour au plus, l’adresse est interrogée sur la version la plus récente. Elle n’apprend rien de vous, et rien n’est téléchargé ni installé.</translation>
    </message>
    <message>
        <source>No address is known to this program. One can be entered, for example that of a server of your team.</source>
        <translation>Ce programme ne connaît aucune adresse. Vous pouvez en indiquer une, par exemple celle d’un serveur de votre équipe.</translation>
    </message>
    <message>
        <source>&amp;Address for newer versions</source>
        <translation>&amp;Adresse des versions récentes</translation>
    </message>
    <message>
        <source>Look for newer versions at start</source>
        <translation>Chercher une nouvelle version au démarrage</translation>
    </message>
</context>
<context>
    <name>Gui::Sidebar</name>
    <message>
        <source>Clusters</source>
        <translation>Clusters</translation>
    </message>
    <message>
        <source>Pages</source>
        <translation>Pages</translation>
    </message>
</context>
<context>
    <name>Gui::SimulatedTopology</name>
    <message>
        <source>BMC</source>
        <translation>Carte IPMI</translation>
    </message>
    <message>
        <source>down</source>
        <translation>à l’arrêt</translation>
    </message>
    <message>
        <source>no quorum</source>
        <translation>sans quorum</translation>
    </message>
    <message>
        <source>fenced</source>
        <translation>fencé</translation>
    </message>
    <message>
        <source>not fenced</source>
        <translation>non fencé</translation>
    </message>
    <message>
        <source>restarted</source>
        <translation>redémarrée</translation>
    </message>
    <message>
        <source>down, not under HA</source>
        <translation>à l’arrêt, hors HA</translation>
    </message>
    <message>
        <source>old data</source>
        <translation>anciennes données</translation>
    </message>
    <message>
        <source>stays down</source>
        <translation>reste à l’arrêt</translation>
    </message>
    <message>
        <source>crashed</source>
        <translation>planté</translation>
    </message>
    <message>
        <source>no power</source>
        <translation>hors tension</translation>
    </message>
    <message>
        <source>no network</source>
        <translation>sans réseau</translation>
    </message>
    <message>
        <source>unreachable</source>
        <translation>injoignable</translation>
    </message>
    <message>
        <source>BMC failed</source>
        <translation>BMC en panne</translation>
    </message>
    <message>
        <source>failed</source>
        <translation>en panne</translation>
    </message>
    <message>
        <source>disconnected</source>
        <translation>coupé</translation>
    </message>
    <message>
        <source>unknown</source>
        <translation>inconnu</translation>
    </message>
</context>
<context>
    <name>Gui::SplitBrainCard</name>
    <message>
        <source>State</source>
        <translation>État</translation>
    </message>
    <message>
        <source>Volume groups</source>
        <translation>Groupes de volumes</translation>
    </message>
    <message>
        <source>Last write seen</source>
        <translation>Dernière écriture vue</translation>
    </message>
    <message>
        <source>overwritten</source>
        <translation>écrasé</translation>
    </message>
    <message>
        <source>kept</source>
        <translation>conservé</translation>
    </message>
    <message>
        <source>Written since the split</source>
        <translation>Écrit depuis la coupure</translation>
    </message>
    <message>
        <source>Running guests</source>
        <translation>VM en marche</translation>
    </message>
    <message>
        <source>Volumes on this side only</source>
        <translation>Volumes propres à ce nœud</translation>
    </message>
    <message>
        <source>Overwritten if discarded</source>
        <translation>Écrasé si ce nœud est sacrifié</translation>
    </message>
    <message>
        <source>Discarding a side does not fix this.</source>
        <translation>Écraser une des copies ne résout pas ce problème.</translation>
    </message>
</context>
<context>
    <name>Gui::SplitBrainDialog</name>
    <message>
        <source>Plan the repair of %1…</source>
        <translation>Établir le plan de réparation de&#xa0;%1…</translation>
    </message>
    <message>
        <source>Now: %1</source>
        <translation>Maintenant&#xa0;:&#xa0;%1</translation>
    </message>
    <message>
        <source>Split brain</source>
        <translation>Split-brain</translation>
    </message>
    <message>
        <source>1. Is it a split brain?</source>
        <translation>1. Est-ce un split-brain&#xa0;?</translation>
    </message>
    <message>
        <source>Back</source>
        <translation>Retour</translation>
    </message>
    <message>
        <source>Compare the sides</source>
        <translation>Comparer les côtés</translation>
    </message>
    <message>
        <source>Go to the repair</source>
        <translation>Passer à la réparation</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>Fermer</translation>
    </message>
    <message>
        <source>Written on %1 since the split: %2</source>
        <translation>Écrit sur %1 depuis la coupure&#xa0;: %2</translation>
    </message>
    <message>
        <source>The resource is connected again.</source>
        <translation>La ressource est de nouveau connectée.</translation>
    </message>
    <message>
        <source>Choose the side to keep for at least one resource.</source>
        <translation>Choisissez le nœud à conserver pour au moins une ressource.</translation>
    </message>
    <message>
        <source>After the split brain</source>
        <translation>Après le split-brain</translation>
    </message>
    <message>
        <source>All resources are connected. Nothing is left to do.</source>
        <translation>Toutes les ressources sont connectées. Il ne reste rien à faire.</translation>
    </message>
    <message>
        <source>All resources are connected. These items need a decision.</source>
        <translation>Toutes les ressources sont connectées. Ces points attendent une décision.</translation>
    </message>
    <message>
        <source>2. Which side do you keep?</source>
        <translation>2. Quel nœud conserver&#xa0;?</translation>
    </message>
    <message>
        <source>The other side is saved to files first, then overwritten.</source>
        <translation>L’autre nœud est d’abord sauvegardé dans des fichiers, puis écrasé.</translation>
    </message>
    <message>
        <source>3. Repair and restore</source>
        <translation>3. Réparer et restaurer</translation>
    </message>
    <message>
        <source>Repair each resource. Its saved copies then appear here.</source>
        <translation>Réparez chaque ressource. Ses copies de secours apparaissent ensuite ici.</translation>
    </message>
    <message>
        <source>Hide command output</source>
        <translation>Masquer la sortie des commandes</translation>
    </message>
    <message>
        <source>Show command output</source>
        <translation>Afficher la sortie des commandes</translation>
    </message>
    <message>
        <source>In a split brain, both nodes have changed their copy while they were disconnected.</source>
        <translation>Lors d’un split-brain, les deux nœuds ont modifié leur copie pendant qu’ils étaient déconnectés.</translation>
    </message>
</context>
<context>
    <name>Gui::SplitBrainSaving</name>
    <message>
        <source>for example %1</source>
        <translation>par exemple %1</translation>
    </message>
    <message>
        <source>Choose a folder on %1 for the copies first.</source>
        <translation>Choisissez d’abord un dossier de %1 pour les copies.</translation>
    </message>
    <message>
        <source>Volumes of %1 to save first:</source>
        <translation>Volumes de %1 à sauvegarder d’abord&#xa0;:</translation>
    </message>
    <message>
        <source>Nothing needs saving. Select any volume you want to keep:</source>
        <translation>Aucune sauvegarde n’est nécessaire. Cochez les volumes à garder malgré tout&#xa0;:</translation>
    </message>
    <message>
        <source>Lost without a copy: the writes of %1 to %2</source>
        <translation>Perdu sans copie&#xa0;: les écritures de %1 dans %2</translation>
    </message>
    <message>
        <source>Folder on %1 for the copies (on a local disk, not on DRBD):</source>
        <translation>Dossier de %1 pour les copies (sur un disque local, hors DRBD)&#xa0;:</translation>
    </message>
    <message>
        <source>Whole disks are saved. You extract the data you need from them by hand.</source>
        <translation>Les disques entiers sont sauvegardés. Vous en extrayez à la main les données utiles.</translation>
    </message>
    <message>
        <source>Guests whose disks are saved stay stopped until you restore or drop their copies in the next step.</source>
        <translation>Les VM dont les disques sont sauvegardés restent arrêtées jusqu’à ce que vous restauriez ou abandonniez leur copie, à l’étape suivante.</translation>
    </message>
</context>
<context>
    <name>Gui::SplitBrainWords</name>
    <message>
        <source>%1 (HA)</source>
        <translation>%1 (HA)</translation>
    </message>
    <message>
        <source>none</source>
        <translation>aucun</translation>
    </message>
    <message>
        <source>%1 (%2)</source>
        <translation>%1 (%2)</translation>
    </message>
    <message>
        <source>No recommendation.</source>
        <translation>Aucune recommandation.</translation>
    </message>
    <message>
        <source>none</source>
        <comment>guests</comment>
        <translation>aucune</translation>
    </message>
    <message>
        <source>No split brain: the shared secrets differ</source>
        <translation>Pas un split-brain&#xa0;: les secrets partagés diffèrent</translation>
    </message>
    <message>
        <source>No split brain: disconnected by an administrator</source>
        <translation>Pas un split-brain&#xa0;: déconnectée par un administrateur</translation>
    </message>
    <message>
        <source>No split brain: disconnected by an administrator on %1</source>
        <translation>Pas un split-brain&#xa0;: déconnectée par un administrateur sur&#xa0;%1</translation>
    </message>
    <message>
        <source>No split brain: each side waits for the other</source>
        <translation>Pas un split-brain&#xa0;: chaque côté attend l’autre</translation>
    </message>
    <message>
        <source>Cause unknown</source>
        <translation>Cause inconnue</translation>
    </message>
    <message>
        <source>Split brain confirmed</source>
        <translation>Split-brain confirmé</translation>
    </message>
    <message>
        <source>No split brain: the copies hold unrelated data</source>
        <translation>Pas de split-brain&#xa0;: les copies contiennent des données sans rapport</translation>
    </message>
    <message>
        <source>Time of disconnection unknown</source>
        <translation>Heure de la déconnexion inconnue</translation>
    </message>
    <message>
        <source>Disconnected since %1</source>
        <translation>Déconnecté depuis le %1</translation>
    </message>
    <message>
        <source>unknown</source>
        <translation>inconnu</translation>
    </message>
    <message>
        <source>unreachable</source>
        <translation>injoignable</translation>
    </message>
    <message>
        <source>unknown: LVM cannot read a Secondary</source>
        <translation>inconnu&#xa0;: LVM ne peut pas lire un Secondary</translation>
    </message>
    <message>
        <source>%1, guest %2</source>
        <translation>%1, VM %2</translation>
    </message>
    <message>
        <source>No recommendation: %1</source>
        <translation>Aucune recommandation&#xa0;: %1</translation>
    </message>
    <message>
        <source>Recommended: %1.</source>
        <translation>Recommandé&#xa0;: %1.</translation>
    </message>
    <message>
        <source>Recommended: %1. Reason: %2</source>
        <translation>Recommandé&#xa0;: %1. Raison&#xa0;: %2</translation>
    </message>
    <message>
        <source>Keep %1, discard %2</source>
        <translation>Conserver %1, écraser %2</translation>
    </message>
    <message>
        <source>Discard %1</source>
        <translation>Écraser %1</translation>
    </message>
</context>
<context>
    <name>Gui::StatusStyle</name>
    <message>
        <source>no judgement</source>
        <translation>sans jugement</translation>
    </message>
    <message>
        <source>good</source>
        <translation>bon</translation>
    </message>
    <message>
        <source>warning</source>
        <translation>avertissement</translation>
    </message>
    <message>
        <source>bad</source>
        <translation>mauvais</translation>
    </message>
    <message>
        <source>unknown</source>
        <translation>inconnu</translation>
    </message>
</context>
<context>
    <name>Gui::Svg</name>
    <message>
        <source>SVG drawings are not written on Windows; choose PNG or PDF.</source>
        <translation>Les dessins SVG ne sont pas écrits sous Windows&#xa0;; choisissez PNG ou PDF.</translation>
    </message>
</context>
<context>
    <name>Gui::TablePage</name>
    <message numerus="yes">
        <source>%n row(s)</source>
        <translation>
            <numerusform>%n ligne</numerusform>
            <numerusform>%n lignes</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 of %n row(s)</source>
        <translation>
            <numerusform>%1 sur %n ligne</numerusform>
            <numerusform>%1 sur %n lignes</numerusform>
        </translation>
    </message>
    <message>
        <source>Filter (%1)</source>
        <translation>Filtrer (%1)</translation>
    </message>
    <message>
        <source>Filter rows</source>
        <translation>Filtrer les lignes</translation>
    </message>
    <message>
        <source>Copy</source>
        <translation>Copier</translation>
    </message>
    <message>
        <source>Copy the listed rows with their headings</source>
        <translation>Copier les lignes affichées avec leurs en-têtes</translation>
    </message>
</context>
<context>
    <name>Gui::TablePanel</name>
    <message>
        <source>No row matches “%1”.
Change the filter, or press Esc to clear it.</source>
        <translation>Aucune ligne ne correspond à «&#xa0;%1&#xa0;».
Modifiez le filtre, ou appuyez sur Échap pour l’effacer.</translation>
    </message>
</context>
<context>
    <name>Gui::Timeline</name>
    <message>
        <source>%1: %2 since %3</source>
        <translation>%1&#xa0;: %2 depuis %3</translation>
    </message>
    <message numerus="yes">
        <source>%n more</source>
        <translation>
            <numerusform>%n autre</numerusform>
            <numerusform>%n autres</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>Gui::TopologyPanel</name>
    <message>
        <source>Tree</source>
        <translation>Arbre</translation>
    </message>
    <message>
        <source>Simulate…</source>
        <translation>Simuler…</translation>
    </message>
    <message>
        <source>Simulate a failure (Ctrl+I)</source>
        <translation>Simuler une panne (Ctrl+I)</translation>
    </message>
    <message>
        <source>Diagram</source>
        <translation>Schéma</translation>
    </message>
    <message>
        <source>Switch between diagram and tree (Ctrl+T)</source>
        <translation>Afficher le schéma ou l’arborescence (Ctrl+T)</translation>
    </message>
    <message>
        <source>Reset the zoom (Ctrl+0)</source>
        <translation>Revenir à la taille réelle (Ctrl+0)</translation>
    </message>
    <message>
        <source>Topology diagram. Press Ctrl+T for the tree view.</source>
        <translation>Schéma de la topologie. Ctrl+T affiche l’arborescence.</translation>
    </message>
</context>
<context>
    <name>Gui::Tour</name>
    <message numerus="yes">
        <source>%n picture(s) saved in %1</source>
        <translation>
            <numerusform>%n&#xa0;image enregistrée dans %1</numerusform>
            <numerusform>%n&#xa0;images enregistrées dans %1</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>Gui::Training</name>
    <message>
        <source>The training cluster could not be started: %1</source>
        <translation>Le cluster d’entraînement n’a pas pu démarrer&#xa0;: %1</translation>
    </message>
    <message>
        <source>The live training cluster needs Linux. Here a recording of it plays: node1 loses its power, node2 fences it and starts its guests.</source>
        <translation>Le cluster d’entraînement vivant a besoin de Linux. Ici, un enregistrement en est joué&#xa0;: node1 perd son alimentation, node2 le fence et démarre ses VM.</translation>
    </message>
    <message>
        <source>The live training cluster is not installed (binome-lab was not found). A recording of it plays instead: node1 loses its power, node2 fences it and starts its guests.</source>
        <translation>Le cluster d’entraînement vivant n’est pas installé (binome-lab est introuvable). Un enregistrement en est joué à la place&#xa0;: node1 perd son alimentation, node2 le fence et démarre ses VM.</translation>
    </message>
</context>
<context>
    <name>Gui::TrainingFaults</name>
    <message>
        <source>Cut the cluster link</source>
        <translation>Couper le lien du cluster</translation>
    </message>
    <message>
        <source>Reconnect the cluster link</source>
        <translation>Rétablir le lien du cluster</translation>
    </message>
    <message>
        <source>Cut the replication link</source>
        <translation>Couper le lien de réplication</translation>
    </message>
    <message>
        <source>Reconnect the replication link</source>
        <translation>Rétablir le lien de réplication</translation>
    </message>
    <message>
        <source>Cut the links to the BMCs</source>
        <translation>Couper l’accès aux cartes IPMI</translation>
    </message>
    <message>
        <source>Reconnect the links to the BMCs</source>
        <translation>Rétablir l’accès aux cartes IPMI</translation>
    </message>
    <message>
        <source>Cut the quorum link of %1</source>
        <translation>Couper le lien de quorum de %1</translation>
    </message>
    <message>
        <source>Reconnect the quorum link of %1</source>
        <translation>Rétablir le lien de quorum de %1</translation>
    </message>
    <message>
        <source>Pull the plug</source>
        <translation>Débrancher</translation>
    </message>
    <message>
        <source>Pull the plug of %1</source>
        <translation>Débrancher %1</translation>
    </message>
    <message>
        <source>Plug in</source>
        <translation>Rebrancher</translation>
    </message>
    <message>
        <source>Plug in %1</source>
        <translation>Rebrancher %1</translation>
    </message>
    <message>
        <source>Reconnect</source>
        <translation>Rétablir</translation>
    </message>
    <message>
        <source>Cut</source>
        <translation>Couper</translation>
    </message>
</context>
<context>
    <name>Gui::TrayIcon</name>
    <message>
        <source>Open the window</source>
        <translation>Ouvrir la fenêtre</translation>
    </message>
    <message>
        <source>Quit</source>
        <translation>Quitter</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1&#xa0;: %2</translation>
    </message>
    <message>
        <source>Binôme: no cluster is open</source>
        <translation>Binôme&#xa0;: aucun cluster n’est ouvert</translation>
    </message>
</context>
<context>
    <name>Gui::Trial</name>
    <message>
        <source>Predicted: no outage</source>
        <translation>Prévu&#xa0;: aucune interruption</translation>
    </message>
    <message>
        <source>Predicted: down for %1 to %2</source>
        <translation>Prévu&#xa0;: arrêt de %1 à %2</translation>
    </message>
    <message>
        <source>Predicted: restarts</source>
        <translation>Prévu&#xa0;: relance</translation>
    </message>
    <message>
        <source>Predicted: down until its node is back</source>
        <translation>Prévu&#xa0;: arrêt jusqu’au retour de son nœud</translation>
    </message>
    <message>
        <source>Predicted: stays down</source>
        <translation>Prévu&#xa0;: reste à l’arrêt</translation>
    </message>
    <message>
        <source>No prediction</source>
        <translation>Aucune prévision</translation>
    </message>
    <message>
        <source>Measured: no outage</source>
        <translation>Mesuré&#xa0;: aucune interruption</translation>
    </message>
    <message>
        <source>Measured: down for %1</source>
        <translation>Mesuré&#xa0;: arrêt de %1</translation>
    </message>
    <message>
        <source>Still down after %1</source>
        <translation>Toujours à l’arrêt après %1</translation>
    </message>
    <message>
        <source>Drill</source>
        <translation>Test de bascule</translation>
    </message>
    <message>
        <source>Running</source>
        <translation>En cours</translation>
    </message>
    <message>
        <source>Not as predicted</source>
        <translation>Différent de la prévision</translation>
    </message>
    <message>
        <source>As predicted</source>
        <translation>Conforme à la prévision</translation>
    </message>
    <message>
        <source>%1. The drill has ended.</source>
        <translation>%1. Le test est terminé.</translation>
    </message>
    <message>
        <source>%1. Result expected at %2.</source>
        <translation>%1. Résultat attendu à %2.</translation>
    </message>
</context>
<context>
    <name>Gui::UpdateDialog</name>
    <message>
        <source>Newer version</source>
        <translation>Version plus récente</translation>
    </message>
    <message>
        <source>&amp;Open the page</source>
        <translation>&amp;Ouvrir la page</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>Fermer</translation>
    </message>
    <message>
        <source>Asking %1…</source>
        <translation>Interrogation de %1…</translation>
    </message>
    <message>
        <source>Whether there is a newer version is not known.</source>
        <translation>On ne sait pas s’il y a une version plus récente.</translation>
    </message>
    <message>
        <source>There is no newer version.</source>
        <translation>Il n’y a pas de version plus récente.</translation>
    </message>
    <message>
        <source>The newest is %1; this is %2.</source>
        <translation>La plus récente est %1&#xa0;; celle-ci est %2.</translation>
    </message>
    <message>
        <source>Version %1 is there.</source>
        <translation>La version %1 est disponible.</translation>
    </message>
    <message>
        <source>This is %1. Nothing was downloaded: the page says how to get it.</source>
        <translation>Celle-ci est %1. Rien n’a été téléchargé&#xa0;: la page dit comment l’obtenir.</translation>
    </message>
    <message>
        <source>No browser could be opened.</source>
        <translation>Aucun navigateur n’a pu être ouvert.</translation>
    </message>
    <message>
        <source>The address can be copied from here.</source>
        <translation>L’adresse peut être copiée d’ici.</translation>
    </message>
</context>
<context>
    <name>Gui::UpdateWatch</name>
    <message>
        <source>%1 The settings hold the address.</source>
        <translation>%1 L’adresse se règle dans les préférences.</translation>
    </message>
</context>
<context>
    <name>Gui::WelcomePage</name>
    <message>
        <source>Welcome to Binôme</source>
        <translation>Bienvenue dans Binôme</translation>
    </message>
    <message>
        <source>Is the service up? Are both copies the same? Would we survive the next failure?</source>
        <translation>Le service tourne-t-il&#xa0;? Les deux copies sont-elles identiques&#xa0;? Le cluster tiendrait-il la prochaine panne&#xa0;?</translation>
    </message>
    <message>
        <source>Open the training cluster</source>
        <translation>Ouvrir le cluster d’entraînement</translation>
    </message>
    <message>
        <source>Two simulated nodes and a quorum server on this computer. Cut a link, pull a plug, look what happens: nothing real can break.</source>
        <translation>Deux nœuds simulés et un serveur de quorum sur cet ordinateur. Coupez un lien, débranchez une prise, regardez&#xa0;: rien de réel ne peut casser.</translation>
    </message>
    <message>
        <source>Add my cluster…</source>
        <translation>Ajouter mon cluster…</translation>
    </message>
    <message>
        <source>Give the address of one node: the rest is read from the cluster and shown before the first connection to each machine.</source>
        <translation>L’adresse d’un nœud suffit&#xa0;: le reste est lu dans le cluster et montré avant la première connexion à chaque machine.</translation>
    </message>
    <message>
        <source>Known clusters</source>
        <translation>Clusters connus</translation>
    </message>
    <message>
        <source>Open</source>
        <translation>Ouvrir</translation>
    </message>
    <message>
        <source>Change…</source>
        <translation>Modifier…</translation>
    </message>
    <message>
        <source>Forget…</source>
        <translation>Oublier…</translation>
    </message>
</context>
<context>
    <name>Gui::WhatIf</name>
    <message>
        <source>After %1: %2</source>
        <translation>Après %1&#xa0;: %2</translation>
    </message>
    <message>
        <source>Time since the failure</source>
        <translation>Temps écoulé depuis la panne</translation>
    </message>
    <message>
        <source>Power supplies and switches</source>
        <translation>Alimentations et commutateurs</translation>
    </message>
    <message>
        <source>Simulation</source>
        <translation>Simulation</translation>
    </message>
    <message>
        <source>Drop its devices here</source>
        <translation>Déposez ici ses équipements</translation>
    </message>
    <message>
        <source>Unknown: a machine is unreachable</source>
        <translation>Inconnu&#xa0;: une machine est injoignable</translation>
    </message>
    <message>
        <source>No device depends on it alone</source>
        <translation>Aucun équipement n’en dépend seul</translation>
    </message>
    <message>
        <source>Add a power supply or switch…</source>
        <translation>Ajouter une alimentation ou un commutateur…</translation>
    </message>
    <message>
        <source>Click a node, a BMC, a link or the quorum server to simulate its failure.</source>
        <translation>Cliquez sur un nœud, un BMC, un lien ou le serveur de quorum pour simuler sa panne.</translation>
    </message>
    <message>
        <source>Failure: %1</source>
        <translation>Panne&#xa0;: %1</translation>
    </message>
    <message>
        <source>Select a failure to see the predicted events.</source>
        <translation>Choisissez une panne pour voir le déroulement prévu.</translation>
    </message>
    <message>
        <source>Failures ▾</source>
        <translation>Pannes ▾</translation>
    </message>
    <message>
        <source>Select one or more failures</source>
        <translation>Choisir une ou plusieurs pannes</translation>
    </message>
    <message>
        <source>Failures</source>
        <translation>Pannes</translation>
    </message>
    <message>
        <source>Run as a drill</source>
        <translation>Tester en réel</translation>
    </message>
    <message>
        <source>Causes this failure on the training cluster now</source>
        <translation>Provoque immédiatement cette panne sur le cluster d’entraînement</translation>
    </message>
    <message>
        <source>Run as a drill…</source>
        <translation>Tester en réel…</translation>
    </message>
    <message>
        <source>Opens a plan that really cuts the power or the network of one node</source>
        <translation>Ouvre un plan qui coupe réellement l’alimentation ou le réseau d’un nœud</translation>
    </message>
    <message>
        <source>Exit simulation</source>
        <translation>Quitter la simulation</translation>
    </message>
    <message>
        <source>Return to the live topology (Esc)</source>
        <translation>Revenir à la topologie réelle (Échap)</translation>
    </message>
    <message>
        <source>Previous step</source>
        <translation>Étape précédente</translation>
    </message>
    <message>
        <source>Next step</source>
        <translation>Étape suivante</translation>
    </message>
    <message>
        <source>Simulated topology; the inspector lists the events</source>
        <translation>Topologie simulée&#xa0;; l’inspecteur détaille le déroulement</translation>
    </message>
</context>
<context>
    <name>Gui::WindowActions</name>
    <message>
        <source>&amp;Cluster</source>
        <translation>&amp;Cluster</translation>
    </message>
    <message>
        <source>&amp;View</source>
        <translation>&amp;Affichage</translation>
    </message>
    <message>
        <source>&amp;Actions</source>
        <translation>A&amp;ctions</translation>
    </message>
    <message>
        <source>&amp;Go</source>
        <translation>A&amp;ller</translation>
    </message>
    <message>
        <source>&amp;Help</source>
        <translation>A&amp;ide</translation>
    </message>
    <message>
        <source>Open the &amp;training cluster</source>
        <translation>Ouvrir le cluster d’&amp;entraînement</translation>
    </message>
    <message>
        <source>&amp;Close this cluster</source>
        <translation>&amp;Fermer ce cluster</translation>
    </message>
    <message>
        <source>&amp;Refresh</source>
        <translation>&amp;Rafraîchir</translation>
    </message>
    <message>
        <source>&amp;Settings…</source>
        <translation>&amp;Préférences…</translation>
    </message>
    <message>
        <source>&amp;Quit</source>
        <translation>&amp;Quitter</translation>
    </message>
    <message>
        <source>Topology as a &amp;tree</source>
        <translation>Topologie en &amp;arbre</translation>
    </message>
    <message>
        <source>Zoom &amp;in</source>
        <translation>&amp;Agrandir</translation>
    </message>
    <message>
        <source>Zoom &amp;out</source>
        <translation>&amp;Réduire</translation>
    </message>
    <message>
        <source>F&amp;ull screen</source>
        <translation>&amp;Plein écran</translation>
    </message>
    <message>
        <source>&amp;Next cluster</source>
        <translation>Cluster &amp;suivant</translation>
    </message>
    <message>
        <source>&amp;Find a command…</source>
        <translation>&amp;Trouver une commande…</translation>
    </message>
    <message>
        <source>&amp;About Binôme</source>
        <translation>&amp;À propos de Binôme</translation>
    </message>
    <message>
        <source>Actions of this &amp;session…</source>
        <translation>Actions de cette &amp;session…</translation>
    </message>
    <message>
        <source>Open a rec&amp;ording…</source>
        <translation>Ouvrir un en&amp;registrement…</translation>
    </message>
    <message>
        <source>Repair a split &amp;brain…</source>
        <translation>Réparer un split-&amp;brain…</translation>
    </message>
    <message>
        <source>&amp;Fence the selected node…</source>
        <translation>&amp;Fencer le nœud sélectionné…</translation>
    </message>
    <message>
        <source>&amp;Manual</source>
        <translation>&amp;Manuel</translation>
    </message>
    <message>
        <source>&amp;Migrate the selected guest…</source>
        <translation>&amp;Migrer la VM sélectionnée…</translation>
    </message>
    <message>
        <source>Save the &amp;diagnostic bundle…</source>
        <translation>Enregistrer le dossier de &amp;diagnostic…</translation>
    </message>
    <message>
        <source>Re&amp;connect</source>
        <translation>Se re&amp;connecter</translation>
    </message>
    <message>
        <source>&amp;Add cluster…</source>
        <translation>&amp;Ajouter un cluster…</translation>
    </message>
    <message>
        <source>Play the &amp;Pacemaker demo</source>
        <translation>Lire la démonstration &amp;Pacemaker</translation>
    </message>
    <message>
        <source>Ed&amp;it this cluster…</source>
        <translation>&amp;Modifier ce cluster…</translation>
    </message>
    <message>
        <source>Re&amp;move this cluster…</source>
        <translation>Ret&amp;irer ce cluster…</translation>
    </message>
    <message>
        <source>&amp;Export the topology…</source>
        <translation>E&amp;xporter la topologie…</translation>
    </message>
    <message>
        <source>&amp;Lock or unlock Binôme…</source>
        <translation>&amp;Verrouiller ou déverrouiller Binôme…</translation>
    </message>
    <message>
        <source>Switch &amp;light/dark theme</source>
        <translation>Thème &amp;clair ou sombre</translation>
    </message>
    <message>
        <source>Switch &amp;English/French</source>
        <translation>&amp;Français ou anglais</translation>
    </message>
    <message>
        <source>&amp;Simulate a failure…</source>
        <translation>&amp;Simuler une panne…</translation>
    </message>
    <message>
        <source>&amp;Reset zoom</source>
        <translation>&amp;Réinitialiser le zoom</translation>
    </message>
    <message>
        <source>Reset &amp;machine positions</source>
        <translation>Réinitialiser la position des &amp;machines</translation>
    </message>
    <message>
        <source>&amp;Detach this page</source>
        <translation>&amp;Détacher cette page</translation>
    </message>
    <message>
        <source>&amp;Attach all pages</source>
        <translation>Ra&amp;ttacher toutes les pages</translation>
    </message>
    <message>
        <source>&amp;Keep the overview on wide screens</source>
        <translation>&amp;Garder la vue d’ensemble sur grand écran</translation>
    </message>
    <message>
        <source>Copy details and &amp;evidence</source>
        <translation>Copier les détails et les &amp;constats</translation>
    </message>
    <message>
        <source>Po&amp;wer on the selected node…</source>
        <translation>&amp;Allumer le nœud sélectionné…</translation>
    </message>
    <message>
        <source>Power &amp;off the selected node…</source>
        <translation>É&amp;teindre de force le nœud sélectionné…</translation>
    </message>
    <message>
        <source>&amp;Legend and shortcuts</source>
        <translation>&amp;Légende et raccourcis</translation>
    </message>
    <message>
        <source>&amp;Program log</source>
        <translation>&amp;Journal du programme</translation>
    </message>
    <message>
        <source>Check for &amp;updates…</source>
        <translation>Rechercher des mises à j&amp;our…</translation>
    </message>
</context>
<context>
    <name>Gui::WindowCommands</name>
    <message>
        <source>Open a recording</source>
        <translation>Ouvrir un enregistrement</translation>
    </message>
    <message>
        <source>Recordings (*.binrec)</source>
        <translation>Enregistrements (*.binrec)</translation>
    </message>
    <message>
        <source>All files (*)</source>
        <translation>Tous les fichiers (*)</translation>
    </message>
    <message>
        <source>Export the picture</source>
        <translation>Exporter l’image</translation>
    </message>
    <message>
        <source>PNG picture (*.png)</source>
        <translation>Image PNG (*.png)</translation>
    </message>
    <message>
        <source>PDF page (*.pdf)</source>
        <translation>Page PDF (*.pdf)</translation>
    </message>
    <message>
        <source>SVG drawing (*.svg)</source>
        <translation>Dessin SVG (*.svg)</translation>
    </message>
    <message>
        <source>Only one cluster is open.</source>
        <translation>Un seul cluster est ouvert.</translation>
    </message>
    <message>
        <source>Nothing is selected.</source>
        <translation>Rien n’est sélectionné.</translation>
    </message>
    <message>
        <source>The training cluster goes when the program ends.</source>
        <translation>Le cluster d’entraînement disparaît avec le programme.</translation>
    </message>
    <message>
        <source>Open the training cluster first.</source>
        <translation>Ouvrez d’abord le cluster d’entraînement.</translation>
    </message>
    <message>
        <source>Exercises need the live training cluster (binome-lab).</source>
        <translation>Les exercices ont besoin du cluster d’entraînement vivant (binome-lab).</translation>
    </message>
    <message>
        <source>Select a machine first.</source>
        <translation>Sélectionner d’abord une machine.</translation>
    </message>
    <message>
        <source>%1 answers.</source>
        <translation>%1 répond.</translation>
    </message>
    <message>
        <source>A connection to %1 is being made.</source>
        <translation>Une connexion à %1 est en cours.</translation>
    </message>
    <message>
        <source>This is a what-if picture: leave it first (Esc).</source>
        <translation>Ceci est l’image d’un «&#xa0;Et si…&#xa0;»&#xa0;: la quitter d’abord (Échap).</translation>
    </message>
    <message>
        <source>The overview stays in the main window.</source>
        <translation>La vue d’ensemble reste dans la fenêtre principale.</translation>
    </message>
</context>
<context>
    <name>Gui::Words</name>
    <message>
        <source>host key not trusted</source>
        <translation>clé d’hôte refusée</translation>
    </message>
    <message>
        <source>login refused</source>
        <translation>accès refusé</translation>
    </message>
    <message>
        <source>%1 s</source>
        <translation>%1&#xa0;s</translation>
    </message>
    <message>
        <source>this workstation</source>
        <translation>ce poste</translation>
    </message>
    <message>
        <source>%1 Gb/s</source>
        <translation>%1&#xa0;Gb/s</translation>
    </message>
    <message>
        <source>%1 Mb/s</source>
        <translation>%1&#xa0;Mb/s</translation>
    </message>
    <message>
        <source>%1 %</source>
        <translation>%1&#xa0;%</translation>
    </message>
    <message>
        <source>%1 ago</source>
        <translation>il y a %1</translation>
    </message>
    <message>
        <source>seen %1 ago</source>
        <translation>vu il y a %1</translation>
    </message>
    <message>
        <source>%1 ms</source>
        <translation>%1&#xa0;ms</translation>
    </message>
    <message>
        <source>just now</source>
        <translation>à l’instant</translation>
    </message>
    <message>
        <source>seen just now</source>
        <translation>vu à l’instant</translation>
    </message>
    <message>
        <source>no answer</source>
        <translation>pas de réponse</translation>
    </message>
    <message>
        <source>refuses</source>
        <translation>refuse</translation>
    </message>
    <message>
        <source>d MMM HH:mm</source>
        <extracomment>day of the month, short name of the month, time; as QLocale writes them</extracomment>
        <translation>d MMM HH:mm</translation>
    </message>
    <message>
        <source>not asked yet</source>
        <translation>pas encore interrogé</translation>
    </message>
    <message>
        <source>connecting</source>
        <translation>connexion</translation>
    </message>
    <message>
        <source>connected</source>
        <translation>connecté</translation>
    </message>
    <message>
        <source>not answering</source>
        <translation>sans réponse</translation>
    </message>
    <message>
        <source>needs your answer</source>
        <translation>attend votre réponse</translation>
    </message>
    <message>
        <source>membership unknown</source>
        <translation>appartenance inconnue</translation>
    </message>
    <message>
        <source>joining</source>
        <translation>entre dans le cluster</translation>
    </message>
    <message>
        <source>online</source>
        <translation>en ligne</translation>
    </message>
    <message>
        <source>leaving</source>
        <translation>quitte le cluster</translation>
    </message>
    <message>
        <source>not in the cluster</source>
        <translation>hors du cluster</translation>
    </message>
    <message>
        <source>lost</source>
        <translation>perdu</translation>
    </message>
    <message>
        <source>disallowed</source>
        <translation>refusé</translation>
    </message>
    <message>
        <source>unknown</source>
        <translation>inconnu</translation>
    </message>
    <message>
        <source>off</source>
        <translation>éteint</translation>
    </message>
    <message>
        <source>on</source>
        <translation>allumé</translation>
    </message>
    <message>
        <source>cycling</source>
        <translation>redémarre</translation>
    </message>
    <message>
        <source>not known</source>
        <translation>inconnu</translation>
    </message>
    <message>
        <source>stopped</source>
        <translation>arrêté</translation>
    </message>
    <message>
        <source>runs</source>
        <translation>en marche</translation>
    </message>
    <message>
        <source>paused</source>
        <translation>en pause</translation>
    </message>
    <message>
        <source>disk error</source>
        <translation>erreur disque</translation>
    </message>
    <message>
        <source>cluster</source>
        <translation>cluster</translation>
    </message>
    <message>
        <source>replication</source>
        <translation>réplication</translation>
    </message>
    <message>
        <source>third vote</source>
        <translation>troisième vote</translation>
    </message>
</context>
</TS>
