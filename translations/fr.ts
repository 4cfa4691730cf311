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
        <source>no running process was found on any node</source>
        <translation>aucun processus détecté sur les nœuds</translation>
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
        <source>Guest %1 is frozen</source>
        <translation>Le service HA de la VM %1 est gelé</translation>
    </message>
    <message>
        <source>Quorum lost on %1</source>
        <translation>Quorum perdu sur %1</translation>
    </message>
    <message>
        <source>%1 remaining at %2, syncing from %3</source>
        <translation>reste %1, débit de %2, source&#xa0;: %3</translation>
    </message>
    <message>
        <source>%1 done</source>
        <translation>%1 effectués</translation>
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
        <source>%1 is %2 behind</source>
        <translation>%1 en retard de %2</translation>
    </message>
    <message>
        <source>copies have diverged: %1 changed on %2, %3 changed on %4</source>
        <translation>copies divergentes&#xa0;: %1 modifiés sur %2, %3 modifiés sur %4</translation>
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
        <source>%1: login refused</source>
        <translation>%1&#xa0;: accès refusé</translation>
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
        <source>line %1, column %2: expected %3</source>
        <translation>ligne %1, colonne %2&#xa0;: attendu&#xa0;: %3</translation>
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
        <source>the rest of the counters</source>
        <translation>le reste des compteurs</translation>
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
        <source>two states separated by a slash</source>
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
        <source>the log of a migration</source>
        <translation>le journal d’une migration</translation>
    </message>
    <message>
        <source>“&amp;” must be written “&amp;amp;” here</source>
        <translation>«&#xa0;&amp;&#xa0;» s’écrit «&#xa0;&amp;amp;&#xa0;» ici</translation>
    </message>
    <message>
        <source>“%1” needs a value in quotes</source>
        <translation>«&#xa0;%1&#xa0;» exige une valeur entre guillemets</translation>
    </message>
    <message>
        <source>“&lt;” must be written “&amp;lt;” in a value, or a quote is missing before it</source>
        <translation>«&#xa0;&lt;&#xa0;» s’écrit «&#xa0;&amp;lt;&#xa0;» dans une valeur, ou il manque un guillemet avant ce caractère</translation>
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
        <source>The command is not installed on %1</source>
        <translation>La commande n’est pas installée sur %1</translation>
    </message>
    <message>
        <source>The command was killed on %1</source>
        <translation>La commande a été arrêtée de force sur %1</translation>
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
        <source>DRBD is not loaded on %1</source>
        <translation>DRBD n’est pas chargé sur %1</translation>
    </message>
    <message>
        <source>%1 is not in the fence domain, or fenced is not running</source>
        <translation>%1 n’est pas dans le domaine de fencing, ou le démon fenced n’est pas démarré</translation>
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
        <translation>Impossible de lire /etc/pve/.vmlist sur %1</translation>
    </message>
    <message>
        <source>Cannot save the image to %1</source>
        <translation>Impossible d’enregistrer l’image dans %1</translation>
    </message>
    <message>
        <source>The BMC %1 rejected the password.</source>
        <translation>La carte IPMI %1 a refusé le mot de passe.</translation>
    </message>
    <message>
        <source>The BMC %1 is busy.</source>
        <translation>La carte IPMI %1 est occupée.</translation>
    </message>
    <message>
        <source>“%1” is not a machine name.</source>
        <translation>«&#xa0;%1&#xa0;» n’est pas un nom de machine valide.</translation>
    </message>
    <message>
        <source>“%1” is not an address or a host name.</source>
        <translation>«&#xa0;%1&#xa0;» n’est ni une adresse ni un nom d’hôte.</translation>
    </message>
    <message>
        <source>“%1” must be empty or an absolute path.</source>
        <translation>«&#xa0;%1&#xa0;» doit être vide ou contenir un chemin absolu.</translation>
    </message>
    <message>
        <source>“%1” is neither a machine nor user@host:port.</source>
        <translation>«&#xa0;%1&#xa0;» n’est ni une machine ni une adresse de la forme utilisateur@hôte:port.</translation>
    </message>
    <message>
        <source>“%1” is missing or empty.</source>
        <translation>«&#xa0;%1&#xa0;» est absent ou vide.</translation>
    </message>
    <message>
        <source>This profile was written by a newer release.</source>
        <translation>Ce profil a été écrit par une version plus récente.</translation>
    </message>
    <message>
        <source>“%1” must be true or false.</source>
        <translation>«&#xa0;%1&#xa0;» doit valoir true ou false.</translation>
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
        <source>good</source>
        <translation>OK</translation>
    </message>
    <message>
        <source>warning</source>
        <translation>avertissement</translation>
    </message>
    <message>
        <source>bad</source>
        <translation>critique</translation>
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
        <source>Reads FILE, or standard input when FILE is missing or -, and prints it as one JSON document.</source>
        <translation>Lit FILE, ou l’entrée standard si FILE est omis ou vaut -, et affiche son contenu sous forme de document JSON.</translation>
    </message>
    <message>
        <source>Usage:</source>
        <translation>Utilisation&#xa0;:</translation>
    </message>
    <message>
        <source>FORMAT is one of: %1</source>
        <translation>Valeurs possibles de FORMAT&#xa0;: %1</translation>
    </message>
    <message>
        <source>see: %1</source>
        <translation>voir&#xa0;: %1</translation>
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
        <source>standard input</source>
        <translation>entrée standard</translation>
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
        <source>a device like %1</source>
        <translation>un périphérique comme %1</translation>
    </message>
    <message>
        <source>flags like %1</source>
        <translation>des indicateurs comme %1</translation>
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
        <translation>des valeurs comme %1</translation>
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
        <translation>La connexion à la machine a été perdue</translation>
    </message>
    <message>
        <source>The output is larger than %1</source>
        <translation>La sortie dépasse %1</translation>
    </message>
    <message>
        <source>The channel to the machine was closed</source>
        <translation>Le canal SSH vers la machine a été fermé</translation>
    </message>
    <message>
        <source>The recording cannot be written: %1</source>
        <translation>Impossible d’écrire l’enregistrement&#xa0;: %1</translation>
    </message>
    <message>
        <source>cannot be reached</source>
        <translation>injoignable</translation>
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
            <numerusform>quorum atteint, %1 vote sur %n</numerusform>
            <numerusform>quorum atteint, votes&#xa0;: %1 sur %n</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>no quorum, %1 of %n vote(s)</source>
        <translation>
            <numerusform>sans quorum, %1 vote sur %n</numerusform>
            <numerusform>sans quorum, votes&#xa0;: %1 sur %n</numerusform>
        </translation>
    </message>
    <message>
        <source>Fence devices: %1. Their passwords are read from cluster.conf and kept in memory only.</source>
        <translation>Équipements de fencing&#xa0;: %1. Leurs mots de passe sont lus dans cluster.conf et gardés uniquement en mémoire.</translation>
    </message>
    <message>
        <source>%1 cannot be written</source>
        <translation>Impossible d’écrire %1</translation>
    </message>
    <message>
        <source>%1 cannot be read</source>
        <translation>Impossible de lire %1</translation>
    </message>
    <message>
        <source>The connection was closed</source>
        <translation>La connexion a été fermée</translation>
    </message>
    <message>
        <source>%1, port %2 cannot be reached</source>
        <translation>%1 est injoignable sur le port %2</translation>
    </message>
    <message>
        <source>%1 closed the connection during the key exchange</source>
        <translation>%1 a fermé la connexion pendant l’échange de clés</translation>
    </message>
    <message>
        <source>The host key of %1 was not accepted</source>
        <translation>La clé d’hôte de %1 n’a pas été acceptée</translation>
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
        <source>The name %1 cannot be resolved</source>
        <translation>Impossible de résoudre le nom %1</translation>
    </message>
    <message>
        <source>The connection to %1 was lost</source>
        <translation>La connexion à %1 a été perdue</translation>
    </message>
    <message>
        <source>Cancelled</source>
        <translation>Annulé</translation>
    </message>
    <message>
        <source>binome-lab returned invalid JSON</source>
        <translation>binome-lab a renvoyé un JSON invalide</translation>
    </message>
    <message>
        <source>disconnected on %1 by an administrator</source>
        <translation>déconnectée sur %1 par un administrateur</translation>
    </message>
    <message>
        <source>%1 is configured differently on %2 and %3</source>
        <translation>%1 n’a pas la même configuration sur %2 et %3</translation>
    </message>
    <message>
        <source>fencing: writes wait until the handler has fenced the peer</source>
        <translation>fencing&#xa0;: les écritures sont suspendues jusqu’à la fin du fencing de l’autre nœud</translation>
    </message>
    <message>
        <source>at boot both sides become Primary</source>
        <translation>au démarrage, les deux nœuds passent Primary</translation>
    </message>
    <message>
        <source>protocol %1</source>
        <translation>protocole %1</translation>
    </message>
    <message>
        <source>fencing: %1</source>
        <translation>fencing&#xa0;: %1</translation>
    </message>
    <message>
        <source>at boot the node waits %1 s for its peer</source>
        <translation>au démarrage, le nœud attend l’autre pendant %1 s</translation>
    </message>
    <message>
        <source>at boot %1 becomes Primary</source>
        <translation>au démarrage, %1 passe Primary</translation>
    </message>
    <message>
        <source>the replication link is down</source>
        <translation>le lien de réplication est coupé</translation>
    </message>
    <message>
        <source>paused on this side (pause-sync)</source>
        <translation>mise en pause sur ce nœud (pause-sync)</translation>
    </message>
    <message>
        <source>paused on the other side (pause-sync)</source>
        <translation>mise en pause sur l’autre nœud (pause-sync)</translation>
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
        <source>the name of the section</source>
        <translation>le nom de la section</translation>
    </message>
    <message>
        <source>fewer sections</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>moins de sections</translation>
    </message>
    <message>
        <source>global, common, resource NAME or include</source>
        <translation>global, common, resource NOM ou include</translation>
    </message>
    <message>
        <source>volume and its number</source>
        <translation>le mot-clé volume et son numéro</translation>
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
        <source>The kernel log of %1 cannot be read</source>
        <translation>Impossible de lire le journal du noyau de %1</translation>
    </message>
    <message>
        <source>%1 cannot be read: %2</source>
        <translation>Impossible de lire %1&#xa0;: %2</translation>
    </message>
    <message>
        <source>The history is not open</source>
        <translation>L’historique n’est pas ouvert</translation>
    </message>
    <message>
        <source>a shorter word</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>un mot plus court</translation>
    </message>
    <message>
        <source>There is nothing to change</source>
        <translation>Aucune modification à appliquer</translation>
    </message>
    <message>
        <source>Activate version %1</source>
        <translation>Activer la version %1</translation>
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
        <source>yes</source>
        <translation>oui</translation>
    </message>
    <message>
        <source>The lock file cannot be written: %1</source>
        <translation>Impossible d’écrire le fichier de verrou&#xa0;: %1</translation>
    </message>
    <message>
        <source>elements are nested more than %1 deep</source>
        <translation>les éléments sont imbriqués sur plus de %1 niveaux</translation>
    </message>
    <message>
        <source>set %1 to %2</source>
        <translation>régler %1 sur %2</translation>
    </message>
    <message>
        <source>remove %1</source>
        <translation>supprimer %1</translation>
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
        <source>method “cycle” may report success before the node is off</source>
        <translation>la méthode «&#xa0;cycle&#xa0;» peut annoncer un succès avant que le nœud soit éteint</translation>
    </message>
    <message>
        <source>the delay protects %1, but the guests run on %2</source>
        <translation>le délai protège %1, mais les VM s’exécutent sur %2</translation>
    </message>
    <message>
        <source>%1 and %2 are fenced by the same BMC %3</source>
        <translation>le fencing de %1 et de %2 utilise la même carte IPMI %3</translation>
    </message>
    <message>
        <source>no node uses the fence device “%1”</source>
        <translation>aucun nœud n’utilise l’équipement de fencing «&#xa0;%1&#xa0;»</translation>
    </message>
    <message>
        <source>%1 has two methods called “%2”</source>
        <translation>%1 a deux méthodes nommées «&#xa0;%2&#xa0;»</translation>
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
        <source>the file begins with a byte order mark</source>
        <translation>le fichier commence par une marque d’ordre des octets (BOM)</translation>
    </message>
    <message>
        <source>the token “%1” is not a time in milliseconds</source>
        <translation>le token «&#xa0;%1&#xa0;» n’est pas une durée en millisecondes</translation>
    </message>
    <message>
        <source>%1 and %2 both have nodeid %3</source>
        <translation>%1 et %2 ont tous deux le nodeid %3</translation>
    </message>
    <message>
        <source>the quorum disk has neither label nor device</source>
        <translation>le disque de quorum n’a ni attribut label ni attribut device</translation>
    </message>
    <message>
        <source>qdiskd does not start</source>
        <translation>qdiskd ne démarre pas</translation>
    </message>
    <message>
        <source>“%1” must be a whole number, not “%2”</source>
        <translation>«&#xa0;%1&#xa0;» doit être un nombre entier, et non «&#xa0;%2&#xa0;»</translation>
    </message>
    <message>
        <source>rgmanager is disabled: no service is started or moved</source>
        <translation>rgmanager est désactivé&#xa0;: aucun service n’est démarré ni déplacé</translation>
    </message>
    <message>
        <source>remove the second entry of guest %1</source>
        <translation>supprimer la seconde entrée de la VM %1</translation>
    </message>
    <message>
        <source>config_version “%1” is read as %2</source>
        <translation>config_version «&#xa0;%1&#xa0;» est interprété comme %2</translation>
    </message>
    <message>
        <source>config_version %1 must be above %2</source>
        <translation>config_version %1 doit être supérieur à %2</translation>
    </message>
    <message>
        <source>the cluster has no name</source>
        <translation>le cluster n’a pas de nom</translation>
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
        <translation>%1&#xa0;: %2 réglé sur %3</translation>
    </message>
    <message>
        <source>%1: %2 removed</source>
        <translation>%1&#xa0;: %2 supprimé</translation>
    </message>
    <message>
        <source>%1: %2 changed</source>
        <translation>%1&#xa0;: %2 modifié</translation>
    </message>
    <message>
        <source>%1: %2 changed from %3 to %4</source>
        <translation>%1&#xa0;: %2 passe de %3 à %4</translation>
    </message>
    <message>
        <source>needs a restart of qdiskd on each node</source>
        <translation>nécessite un redémarrage de qdiskd sur chaque nœud</translation>
    </message>
    <message>
        <source>needs a restart of cman on all nodes</source>
        <translation>nécessite un redémarrage de cman sur tous les nœuds</translation>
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
        <translation>nom d’utilisateur</translation>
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
        <source>“&lt;%1&gt;” has no attribute “%2”</source>
        <translation>«&#xa0;&lt;%1&gt;&#xa0;» n’a pas d’attribut «&#xa0;%2&#xa0;»</translation>
    </message>
    <message>
        <source>“%1” must be a whole number above 0, not “%2”</source>
        <translation>«&#xa0;%1&#xa0;» doit être un nombre entier supérieur à 0, pas «&#xa0;%2&#xa0;»</translation>
    </message>
    <message>
        <source>“%1” must be one of %2, not “%3”</source>
        <translation>«&#xa0;%1&#xa0;» doit prendre l’une des valeurs %2, et non «&#xa0;%3&#xa0;»</translation>
    </message>
    <message>
        <source>check a cluster.conf off line</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>vérifier un cluster.conf hors ligne</translation>
    </message>
    <message>
        <source>* %1 (%2)</source>
        <translation>* %1 (%2)</translation>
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
        <source>the section “%1” is never closed</source>
        <translation>la section «&#xa0;%1&#xa0;» n’est jamais fermée</translation>
    </message>
    <message>
        <source>its nodes fence themselves when they lose the quorum, and with two_node they never do</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>ses nœuds se fencent eux-mêmes en perdant le quorum, ce qui n’arrive jamais avec two_node</translation>
    </message>
    <message>
        <source>guest %1 is not under HA</source>
        <translation>la VM %1 n’est pas en HA</translation>
    </message>
    <message>
        <source>%1 has no resource %2</source>
        <translation>%1 n’a pas de ressource %2</translation>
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
        <source>Repair the differing blocks of %1 on %2</source>
        <translation>Réparer les blocs désynchronisés de %1 sur %2</translation>
    </message>
    <message>
        <source>Make %1 Primary on %2</source>
        <translation>Passer %1 en Primary sur %2</translation>
    </message>
    <message>
        <source>Make %1 Secondary on %2</source>
        <translation>Passer %1 en Secondary sur %2</translation>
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
        <source>Set the resync rate of %1</source>
        <translation>Régler le débit de resynchronisation de %1</translation>
    </message>
    <message>
        <source>Nothing to do: %1 on %2 is %3</source>
        <translation>Rien à faire&#xa0;: %1 sur %2 est %3</translation>
    </message>
    <message>
        <source>Attach the disk on %1</source>
        <translation>Attacher le disque sur %1</translation>
    </message>
    <message>
        <source>Detach the disk on %1</source>
        <translation>Détacher le disque sur %1</translation>
    </message>
    <message>
        <source>Adjust on %1</source>
        <translation>Appliquer la configuration sur %1</translation>
    </message>
    <message>
        <source>Connect on %1</source>
        <translation>Connecter sur %1</translation>
    </message>
    <message>
        <source>Disconnect on %1</source>
        <translation>Déconnecter sur %1</translation>
    </message>
    <message>
        <source>Set the rate on %1</source>
        <translation>Régler le débit sur %1</translation>
    </message>
    <message>
        <source>%1 is Primary on %2, and allow-two-primaries is not configured</source>
        <translation>%1 est Primary sur %2, et allow-two-primaries n’est pas configuré</translation>
    </message>
    <message>
        <source>paused (flag u)</source>
        <translation>suspendue (indicateur u)</translation>
    </message>
    <message>
        <source>not paused (no flag u)</source>
        <translation>non suspendue (pas d’indicateur u)</translation>
    </message>
    <message>
        <source>not known</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>état inconnu</translation>
    </message>
    <message>
        <source>The last verification ended %1: %2</source>
        <translation>Dernière vérification (%1)&#xa0;: %2</translation>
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
        <source>Pause on %1</source>
        <translation>Suspendre sur %1</translation>
    </message>
    <message>
        <source>Resume on %1</source>
        <translation>Reprendre sur %1</translation>
    </message>
    <message>
        <source>Start the verification on %1</source>
        <translation>Lancer la vérification sur %1</translation>
    </message>
    <message>
        <source>%1 of %2, %3, %4 remaining</source>
        <translation>%1 sur %2, %3, temps restant&#xa0;: %4</translation>
    </message>
    <message>
        <source>%1 of %2, %3</source>
        <translation>%1 sur %2, %3</translation>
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
        <source>%1; %2</source>
        <translation>%1&#xa0;; %2</translation>
    </message>
    <message>
        <source>Fence %1</source>
        <translation>Fencer %1</translation>
    </message>
    <message>
        <source>cluster.conf has no fence device for %1: the cluster cannot fence it</source>
        <translation>cluster.conf ne définit aucun équipement de fencing pour %1&#xa0;: son fencing est impossible</translation>
    </message>
    <message>
        <source>stopped</source>
        <translation>arrêté</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <translation>%1 de %2</translation>
    </message>
    <message>
        <source>diff takes two files, or a cluster and two of its versions</source>
        <translation>diff attend deux fichiers, ou un cluster et deux de ses versions</translation>
    </message>
    <message>
        <source>committed</source>
        <translation>validée</translation>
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
        <translation>actuellement&#xa0;: %1</translation>
    </message>
    <message>
        <source>activated by %1 on %2, %3: %4</source>
        <translation>activée par %1 sur %2, %3&#xa0;: %4</translation>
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
        <source>membership and quorum</source>
        <translation>membres et quorum</translation>
    </message>
    <message>
        <source>missed intervals after which a node is declared dead</source>
        <translation>nombre d’intervalles manqués au bout duquel un nœud est déclaré en panne</translation>
    </message>
    <message>
        <source>0: a node whose score is too low does not reboot</source>
        <translation>0&#xa0;: un nœud au score trop bas ne redémarre pas</translation>
    </message>
    <message>
        <source>seconds to wait before a failed node is fenced</source>
        <translation>délai, en secondes, avant le fencing d’un nœud en panne</translation>
    </message>
    <message>
        <source>the cluster nodes</source>
        <translation>liste des nœuds du cluster</translation>
    </message>
    <message>
        <source>name of the node on a second ring</source>
        <translation>nom du nœud sur le second anneau (ring)</translation>
    </message>
    <message>
        <source>methods to fence this node, tried in order</source>
        <translation>méthodes de fencing de ce nœud, essayées dans l’ordre</translation>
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
        <source>address of the device</source>
        <translation>adresse de l’équipement</translation>
    </message>
    <message>
        <source>program on the node that prints the password</source>
        <translation>script local qui renvoie le mot de passe</translation>
    </message>
    <message>
        <source>failover domain: the nodes that may run the service, in order of priority</source>
        <translation>domaine de bascule&#xa0;: nœuds autorisés à exécuter le service, par ordre de priorité</translation>
    </message>
    <message>
        <source>This character cannot be encoded in ISO 8859-1, the encoding of this file</source>
        <translation>Ce caractère n’existe pas en ISO 8859-1, l’encodage de ce fichier</translation>
    </message>
    <message>
        <source>every node already has a fence method</source>
        <translation>chaque nœud a déjà une méthode de fencing</translation>
    </message>
    <message>
        <source>a BMC address is required</source>
        <translation>l’adresse d’une carte IPMI est requise</translation>
    </message>
    <message>
        <source>rgmanager is busy or locked: try again later</source>
        <translation>rgmanager est occupé ou verrouillé&#xa0;: réessayez plus tard</translation>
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
        <source>the node is not in the restricted failover domain of the service</source>
        <translation>le nœud ne fait pas partie du domaine de bascule restreint du service</translation>
    </message>
    <message>
        <source>Refused on %1: %2</source>
        <translation>Refusé sur %1&#xa0;: %2</translation>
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
        <source>Reset %1</source>
        <translation>Réinitialiser %1</translation>
    </message>
    <message>
        <source>Start %1 on %2</source>
        <translation>Démarrer %1 sur %2</translation>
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
        <translation>Déplacer %1 vers %2 (avec redémarrage)</translation>
    </message>
    <message>
        <source>Freeze the HA service of %1</source>
        <translation>Geler le service HA de %1</translation>
    </message>
    <message>
        <source>%1 is not frozen</source>
        <translation>Le service de %1 n’est pas gelé</translation>
    </message>
    <message>
        <source>%1 is in state “%2”, not “failed”</source>
        <translation>%1 est dans l’état «&#xa0;%2&#xa0;», et non «&#xa0;failed&#xa0;»</translation>
    </message>
    <message>
        <source>%1 is not under HA</source>
        <translation>%1 n’est pas en HA</translation>
    </message>
    <message>
        <source>%1 does not use protocol C</source>
        <translation>%1 n’utilise pas le protocole C</translation>
    </message>
    <message>
        <source>%1 is %2 on %3 and %4 on %5</source>
        <translation>%1 est %2 sur %3 et %4 sur %5</translation>
    </message>
    <message>
        <source>Migrate %1 to %2</source>
        <translation>Migrer %1 vers %2</translation>
    </message>
    <message>
        <source>%1 is locked: %2</source>
        <translation>%1 est verrouillée&#xa0;: %2</translation>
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
        <translation>%1 transférés, reste %2 sur %3</translation>
    </message>
    <message>
        <source>%1 sent, %2 of %3 left, %4, about %5</source>
        <translation>%1 transférés, reste %2 sur %3, %4, environ %5</translation>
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
        <source>the settings of a guest</source>
        <translation>les réglages d’une VM</translation>
    </message>
    <message>
        <source>the lines of /proc/meminfo</source>
        <translation>les lignes de /proc/meminfo</translation>
    </message>
    <message>
        <source>Remove guest %1 from HA</source>
        <translation>Retirer la VM&#xa0;%1 de la HA</translation>
    </message>
    <message>
        <source>Put guest %1 under HA</source>
        <translation>Mettre la VM&#xa0;%1 en HA</translation>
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
        <source>The archive would be too large</source>
        <translation>L’archive serait trop grande</translation>
    </message>
    <message>
        <source>ssh was not found on this computer. Install the OpenSSH client</source>
        <translation>ssh est introuvable sur ce poste. Installez le client OpenSSH</translation>
    </message>
    <message>
        <source>No terminal program was found on this computer. Copy the command line and run it yourself</source>
        <translation>Aucun émulateur de terminal n’a été trouvé sur ce poste. Copiez la commande et exécutez-la manuellement</translation>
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
        <source>Proxmox VE web interface on %1</source>
        <translation>Interface web de Proxmox VE sur %1</translation>
    </message>
    <message>
        <source>BMC web interface of %1 (%2)</source>
        <translation>Interface web de la carte IPMI de %1 (%2)</translation>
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
        <source>memory</source>
        <translation>mémoire</translation>
    </message>
    <message>
        <source>drive bay</source>
        <translation>baie de disque</translation>
    </message>
    <message>
        <source>firmware progress</source>
        <translation>progression du firmware</translation>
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
        <source>operating system</source>
        <translation>système d’exploitation</translation>
    </message>
    <message>
        <source>ACPI power state</source>
        <translation>état d’alimentation ACPI</translation>
    </message>
    <message>
        <source>watchdog</source>
        <translation>watchdog</translation>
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
        <source>input lost</source>
        <translation>perte de la tension d’entrée</translation>
    </message>
    <message>
        <source>input lost or out of range</source>
        <translation>tension d’entrée absente ou hors plage</translation>
    </message>
    <message>
        <source>input out of range</source>
        <translation>tension d’entrée hors plage</translation>
    </message>
    <message>
        <source>below the lower warning threshold</source>
        <translation>sous le seuil d’avertissement bas</translation>
    </message>
    <message>
        <source>above the lower warning threshold again</source>
        <translation>revenu au-dessus du seuil d’avertissement bas</translation>
    </message>
    <message>
        <source>below the lower critical threshold</source>
        <translation>sous le seuil critique bas</translation>
    </message>
    <message>
        <source>above the lower critical threshold again</source>
        <translation>revenu au-dessus du seuil critique bas</translation>
    </message>
    <message>
        <source>below the lower unrecoverable threshold</source>
        <translation>sous le seuil non récupérable bas</translation>
    </message>
    <message>
        <source>above the lower unrecoverable threshold again</source>
        <translation>revenu au-dessus du seuil non récupérable bas</translation>
    </message>
    <message>
        <source>below the upper warning threshold again</source>
        <translation>revenu sous le seuil d’avertissement haut</translation>
    </message>
    <message>
        <source>above the upper warning threshold</source>
        <translation>au-dessus du seuil d’avertissement haut</translation>
    </message>
    <message>
        <source>below the upper critical threshold again</source>
        <translation>revenu sous le seuil critique haut</translation>
    </message>
    <message>
        <source>above the upper critical threshold</source>
        <translation>au-dessus du seuil critique haut</translation>
    </message>
    <message>
        <source>below the upper unrecoverable threshold again</source>
        <translation>revenu sous le seuil non récupérable haut</translation>
    </message>
    <message>
        <source>above the upper unrecoverable threshold</source>
        <translation>au-dessus du seuil non récupérable haut</translation>
    </message>
    <message>
        <source>type %1</source>
        <translation>type&#xa0;%1</translation>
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
        <source>Sensors and event log of the BMC of %1</source>
        <translation>Capteurs et journal d’événements de la carte IPMI de&#xa0;%1</translation>
    </message>
    <message>
        <source>Stop the whole cluster, %1 first</source>
        <translation>Arrêter tout le cluster, %1 d’abord</translation>
    </message>
    <message>
        <source>Start the whole cluster, %1 first</source>
        <translation>Démarrer tout le cluster, %1 d’abord</translation>
    </message>
    <message>
        <source>This cluster has no second node</source>
        <translation>Ce cluster n’a pas de second nœud</translation>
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
        <source>Stop rgmanager on %1</source>
        <translation>Arrêter rgmanager sur %1</translation>
    </message>
    <message>
        <source>Start rgmanager on %1</source>
        <translation>Démarrer rgmanager sur %1</translation>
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
        <source>%1 has not gone down yet</source>
        <translation>%1 ne s’est pas encore arrêté</translation>
    </message>
    <message>
        <source>Press the power button of %1</source>
        <translation>Simuler un appui sur le bouton d’alimentation de %1</translation>
    </message>
    <message>
        <source>fence_ack_manual failed on %1</source>
        <translation>fence_ack_manual a échoué sur %1</translation>
    </message>
    <message>
        <source>this computer</source>
        <translation>ce poste</translation>
    </message>
    <message>
        <source>Serial console of %1 (BMC %2)</source>
        <translation>Console série de %1 (IPMI %2)</translation>
    </message>
    <message>
        <source>Serial console of %1 (BMC)</source>
        <translation>Console série de %1 (IPMI)</translation>
    </message>
    <message>
        <source>/proc/meminfo cannot be read on %1</source>
        <translation>Impossible de lire /proc/meminfo sur %1</translation>
    </message>
    <message>
        <source>an amount of memory in kB</source>
        <translation>une quantité de mémoire en kB</translation>
    </message>
    <message>
        <source>No viewer connected within %1</source>
        <translation>Aucun client VNC ne s’est connecté dans un délai de %1</translation>
    </message>
    <message>
        <source>The console of guest %1 on %2 ended with an error</source>
        <translation>La console de la VM %1 sur %2 s’est terminée par une erreur</translation>
    </message>
    <message>
        <source>Cannot write the viewer file %1</source>
        <translation>Impossible d’écrire le fichier de connexion VNC %1</translation>
    </message>
    <message>
        <source>The viewer %1 did not start</source>
        <translation>Le client VNC %1 n’a pas démarré</translation>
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
        <source>“%1” is not an https address.</source>
        <translation>«&#xa0;%1&#xa0;» n’est pas une adresse https.</translation>
    </message>
    <message>
        <source>The connection to %1 is not secure: TLS failed.</source>
        <translation>La connexion à %1 n’est pas sécurisée&#xa0;: échec de TLS.</translation>
    </message>
    <message>
        <source>The redirect from %1 was refused: only https to https is followed.</source>
        <translation>La redirection de %1 a été refusée&#xa0;: seules les redirections de https vers https sont suivies.</translation>
    </message>
    <message>
        <source>Cannot reach %1 through the system proxy.</source>
        <translation>Impossible de joindre %1 par le proxy du système.</translation>
    </message>
    <message>
        <source>%1 is unreachable. Check the network connection.</source>
        <translation>%1 est injoignable. Vérifiez la connexion réseau.</translation>
    </message>
    <message>
        <source>The request to %1 timed out.</source>
        <translation>La requête vers %1 a expiré.</translation>
    </message>
    <message>
        <source>Cannot query %1: Qt has no TLS support on this system.</source>
        <translation>Impossible d’interroger %1&#xa0;: Qt ne prend pas en charge TLS sur ce système.</translation>
    </message>
    <message>
        <source>%1 returned HTTP status %2.</source>
        <translation>%1 a renvoyé le code HTTP %2.</translation>
    </message>
    <message>
        <source>No longer watched, as it was asked: what was sent before goes on by itself, and nothing more is sent</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>N’est plus suivie, comme demandé&#xa0;: ce qui a été envoyé avant se poursuit tout seul, et plus rien n’est envoyé</translation>
    </message>
    <message>
        <source>guest %1 is frozen</source>
        <translation>le service HA de la VM %1 est gelé</translation>
    </message>
    <message>
        <source>guest %1 is not frozen</source>
        <translation>le service HA de la VM %1 n’est pas gelé</translation>
    </message>
    <message>
        <source>%1 on %2 is %3, %4, %5</source>
        <translation>État de %1 sur %2&#xa0;: %3, %4, %5</translation>
    </message>
    <message>
        <source>%1 runs version %2 of %3</source>
        <translation>%1 utilise la version %2 de %3</translation>
    </message>
    <message>
        <source>%1 has not booted yet</source>
        <translation>%1 n’a pas encore démarré</translation>
    </message>
    <message>
        <source>Estimated outage of each HA guest: %1 to %2</source>
        <translation>Interruption estimée pour chaque VM en HA&#xa0;: de %1 à %2</translation>
    </message>
    <message>
        <source>%1 cannot be removed.</source>
        <translation>Impossible de supprimer %1.</translation>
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
        <source>a DRBD device with its number, like %1</source>
        <translation>un périphérique DRBD avec son numéro, comme %1</translation>
    </message>
    <message>
        <source>a letter, a digit or one of / . _ -, or quotes</source>
        <translation>une lettre, un chiffre, l’un des caractères / . _ -, ou des guillemets</translation>
    </message>
    <message>
        <source>a number of votes</source>
        <translation>un nombre de votes</translation>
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
        <source>no section here</source>
        <translation>aucune section ici</translation>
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
        <source>the protocol A, B or C</source>
        <translation>le protocole A, B ou C</translation>
    </message>
    <message>
        <source>the state of a service, like %1</source>
        <translation>l’état d’un service, comme %1</translation>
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
        <source>%1 is moving to %2</source>
        <translation>%1 migre vers %2</translation>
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
        <source>%1 is not in the cluster</source>
        <translation>%1 n’est pas dans le cluster</translation>
    </message>
    <message>
        <source>if %2 fails, no services will start on %1</source>
        <translation>en cas de panne de %2, aucun service ne démarrera sur %1</translation>
    </message>
    <message>
        <source>%1 is not in the fence domain</source>
        <translation>%1 n’est pas dans le domaine de fencing</translation>
    </message>
    <message>
        <source>if %2 fails, %1 will not fence it or start any guests</source>
        <translation>en cas de panne de %2, %1 ne lancera pas de fencing et ne démarrera aucune VM</translation>
    </message>
    <message>
        <source>if %2 fails, its HA guests will not start on %1</source>
        <translation>en cas de panne de %2, ses VM en HA ne démarreront pas sur %1</translation>
    </message>
    <message>
        <source>%1 is Primary, but its copy is %2 behind and replication has stopped</source>
        <translation>%1 est Primary, mais sa copie est en retard de %2 et la réplication est arrêtée</translation>
    </message>
    <message>
        <source>%1 is fencing %2</source>
        <translation>fencing de %2 par %1 en cours</translation>
    </message>
    <message>
        <source>guest %1 is moving to %2</source>
        <translation>la VM %1 migre vers %2</translation>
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
        <source>The guest is down until it has booted</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>La VM est interrompue jusqu’à ce qu’elle ait redémarré</translation>
    </message>
    <message>
        <source>its failover domain or another service prevents this operation</source>
        <translation>son domaine de bascule ou un autre service empêche cette opération</translation>
    </message>
    <message>
        <source>%1 accepts only keys (%2), and none was found on this computer: choose a key file</source>
        <translation>%1 n’accepte que l’authentification par clé (%2), et aucune clé n’a été trouvée sur ce poste. Choisissez un fichier de clé</translation>
    </message>
    <message>
        <source>Timed out after %2 waiting for other commands on %1. No command was sent</source>
        <translation>Délai de %2 dépassé en attendant la fin d’autres commandes sur %1. Aucune commande n’a été envoyée</translation>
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
        <source>no nodes remain</source>
        <translation>il ne reste aucun nœud</translation>
    </message>
    <message>
        <source>not under HA, down until its node is back</source>
        <translation>hors HA, à l’arrêt jusqu’au retour du nœud</translation>
    </message>
    <message>
        <source>%1 hangs</source>
        <translation>blocage de %1</translation>
    </message>
    <message>
        <source>%1, %2</source>
        <translation>%1, %2</translation>
    </message>
    <message>
        <source>%1 to %2</source>
        <translation>%1 à %2</translation>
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
        <source>%1 would restart with outdated data</source>
        <translation>redémarrage de %1 avec des données périmées</translation>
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
        <source>cluster.conf has no fence device for %2</source>
        <translation>cluster.conf ne définit aucun équipement de fencing pour %2</translation>
    </message>
    <message>
        <source>restart on %1 with older data</source>
        <translation>redémarrage sur %1 avec des données plus anciennes</translation>
    </message>
    <message>
        <source>%1 has no bridge %2</source>
        <translation>%1 n’a pas de bridge %2</translation>
    </message>
    <message>
        <source>restart on %1 with current data</source>
        <translation>redémarrage sur %1, données à jour</translation>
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
        <source>Guest %1 is being migrated: plan the repair again once it has arrived</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>La VM %1 est en cours de migration&#xa0;: refaites le plan de la réparation une fois qu’elle est arrivée</translation>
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
        <source>%1 for more than %2</source>
        <translation>%1 pendant plus de %2</translation>
    </message>
    <message>
        <source>Reset the failed HA service of %1</source>
        <translation>Réinitialiser le service HA en échec de %1</translation>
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
        <source>Done and verified.</source>
        <translation>Terminé et vérifié.</translation>
    </message>
    <message>
        <source>Guest %1, with its disk on %2, runs on %3: nothing was thrown away</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>La VM %1, dont le disque est sur %2, tourne sur %3&#xa0;: rien n’a été jeté</translation>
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
        <source>%1 does not get the vote of the quorum server</source>
        <translation>%1 ne reçoit pas le vote du serveur de quorum</translation>
    </message>
    <message>
        <source>Start %1 under HA</source>
        <translation>Démarrer %1 via la HA</translation>
    </message>
    <message>
        <source>Stop %1 under HA</source>
        <translation>Arrêter %1 via la HA</translation>
    </message>
    <message>
        <source>%1 is %2, not stopped</source>
        <translation>%1 est à l’état «&#xa0;%2&#xa0;» au lieu d’être arrêtée</translation>
    </message>
    <message>
        <source>%1 is %2, not started</source>
        <translation>%1 est à l’état «&#xa0;%2&#xa0;» au lieu d’être démarrée</translation>
    </message>
    <message>
        <source>No node tells that the HA manager works: without quorum it does nothing</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>Aucun nœud ne dit que le gestionnaire HA travaille&#xa0;: sans quorum il ne fait rien</translation>
    </message>
    <message>
        <source>%1 is %2</source>
        <translation>%1 est à l’état «&#xa0;%2&#xa0;»</translation>
    </message>
    <message>
        <source>still running on %1: %2</source>
        <translation>encore en marche sur %1&#xa0;: %2</translation>
    </message>
    <message>
        <source>These guests will move to %1 and return to their original node afterwards: %2</source>
        <translation>Ces VM seront déplacées vers %1 et reviendront ensuite sur leur nœud d’origine&#xa0;: %2</translation>
    </message>
    <message>
        <source>These guests are not under HA and will stay on %1: %2</source>
        <translation>Ces VM ne sont pas en HA et resteront sur %1&#xa0;: %2</translation>
    </message>
    <message>
        <source>%1 is not in maintenance</source>
        <translation>%1 n’est pas en maintenance</translation>
    </message>
    <message>
        <source>restart on %1 with data from the last replication</source>
        <translation>redémarrage sur %1 avec les données de la dernière réplication</translation>
    </message>
    <message>
        <source>“key: value”, “section {” or “}”</source>
        <translation>«&#xa0;clé&#xa0;: valeur&#xa0;», «&#xa0;section {&#xa0;» ou «&#xa0;}&#xa0;»</translation>
    </message>
    <message>
        <source>the lines of corosync.conf</source>
        <translation>les lignes de corosync.conf</translation>
    </message>
    <message>
        <source>The state of the HA manager cannot be read on %1</source>
        <translation>Impossible de lire l’état du gestionnaire HA sur %1</translation>
    </message>
    <message>
        <source>/etc/pve/.members cannot be read on %1</source>
        <translation>Impossible de lire /etc/pve/.members sur %1</translation>
    </message>
    <message>
        <source>Move %1 to %2</source>
        <translation>Déplacer %1 vers %2</translation>
    </message>
    <message>
        <source>Take away the rule that the move of %1 left, if it stays there without it</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>Retirer la règle laissée par le déplacement de %1, si elle y reste sans cette règle</translation>
    </message>
    <message>
        <source>%1 fences %2: its device answered the last check</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>%1 fence %2&#xa0;: son dispositif a répondu au dernier contrôle</translation>
    </message>
    <message>
        <source>a rule bans it from %1: %2</source>
        <translation>une règle l’exclut de %1&#xa0;: %2</translation>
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
        <source>The state of the storage replication cannot be read on %1</source>
        <translation>Impossible de lire l’état de la réplication de stockage sur %1</translation>
    </message>
    <message>
        <source>restart on %1 with old data: its replication fails</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>redémarrage sur %1 avec de vieilles données&#xa0;: sa réplication échoue</translation>
    </message>
    <message>
        <source>Write version %1 beside, and let corosync on %2 test it</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>Écrire la version %1 à côté et la faire vérifier par corosync sur %2</translation>
    </message>
    <message>
        <source>Activate version %1 of %2</source>
        <translation>Activer la version %1 de %2</translation>
    </message>
    <message>
        <source>Down until %1 is back, as HA leaves them where they are: %3. Its maintenance moves them first, while they run</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>Arrêtées jusqu’au retour de %1, car la HA les laisse où elles sont&#xa0;: %3. Sa maintenance les déplace d’abord, à chaud</translation>
    </message>
    <message>
        <source>corosync refuses the whole file</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>corosync refuse tout le fichier</translation>
    </message>
    <message>
        <source>corosync-qdevice does not start</source>
        <translation>corosync-qdevice ne démarre pas</translation>
    </message>
    <message>
        <source>only the transport knet encrypts</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>seul le transport knet chiffre</translation>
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
        <source>the quorum section does not set provider: corosync_votequorum</source>
        <translation>le provider corosync_votequorum est absent de la section quorum</translation>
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
        <translation>nécessite un redémarrage de corosync sur chaque nœud</translation>
    </message>
    <message>
        <source>“%1” is not the login and address of a BMC.</source>
        <translation>«&#xa0;%1&#xa0;» ne correspond pas à l’identifiant et à l’adresse d’une carte IPMI.</translation>
    </message>
    <message>
        <source>%1 has loaded version %2 of corosync.conf, but the file on disk is version %3</source>
        <translation>%1 a chargé la version %2 de corosync.conf, mais le fichier sur disque est en version %3</translation>
    </message>
    <message>
        <source>%3 differs between %1 and %2</source>
        <translation>%3 diffère entre %1 et %2</translation>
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
        <source>Pacemaker leaves %1 alone already</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>Pacemaker ne gère déjà plus %1</translation>
    </message>
    <message>
        <source>Manage %1 again</source>
        <translation>Gérer de nouveau %1</translation>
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
        <source>HA would not be able to start the guest on %1: %2</source>
        <translation>La HA ne pourrait pas démarrer la VM sur %1&#xa0;: %2</translation>
    </message>
    <message>
        <source>Put %1 under HA</source>
        <translation>Mettre %1 en HA</translation>
    </message>
    <message>
        <source>HA is armed</source>
        <translation>La HA est armée</translation>
    </message>
    <message>
        <source>%1 moves at once if Pacemaker would rather run it on the other node</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>%1 se déplace aussitôt si Pacemaker préfère l’autre nœud pour elle</translation>
    </message>
    <message>
        <source>Put Pacemaker into maintenance mode</source>
        <translation>Mettre Pacemaker en mode maintenance</translation>
    </message>
    <message>
        <source>Pacemaker will fence %1 immediately</source>
        <translation>Pacemaker lancera immédiatement le fencing de %1</translation>
    </message>
    <message>
        <source>%1 fails: %2</source>
        <translation>%1 en panne&#xa0;: %2</translation>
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
        <source>Down until its service is enabled again, or the cluster starts anew: %1</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>Arrêt jusqu’à ce que son service soit réactivé, ou que le cluster redémarre&#xa0;: %1</translation>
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
        <source>Set the resync rate of %1 to %2</source>
        <translation>Régler le débit de resynchronisation de %1 à %2</translation>
    </message>
    <message>
        <source>an address is missing</source>
        <translation>il manque une adresse</translation>
    </message>
    <message>
        <source>%1 has no address (ring0_addr) yet</source>
        <translation>%1 n’a pas encore d’adresse (ring0_addr)</translation>
    </message>
    <message>
        <source>the nodes have no other link: add one first</source>
        <translation>les nœuds n’ont pas d’autre lien&#xa0;: ajoutez-en un d’abord</translation>
    </message>
    <message>
        <source>no guest was down</source>
        <translation>aucune VM n’a été arrêtée</translation>
    </message>
    <message>
        <source>Down until its node is up again: %1</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>Arrêt jusqu’au redémarrage de son nœud&#xa0;: %1</translation>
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
        <source>nothing, since %1 wrote nothing alone</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>rien, car %1 n’a rien écrit seul</translation>
    </message>
    <message>
        <source>The machine did not return its configuration.</source>
        <translation>La machine n’a pas renvoyé sa configuration.</translation>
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
        <translation>Pacemaker maintient toutes les ressources à l’arrêt (stop-all-resources=true)</translation>
    </message>
    <message>
        <source>The name is missing.</source>
        <translation>Le nom est obligatoire.</translation>
    </message>
    <message>
        <source>DRBD messages from a kernel log</source>
        <translation>des messages DRBD d’un journal du noyau</translation>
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
        <source>Guest %1 is not started again, since %2 is Secondary on %3: make it Primary there or migrate the guest, then start it</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>La VM %1 n’est pas redémarrée, car %2 est Secondary sur %3&#xa0;: passez cette ressource en Primary sur ce nœud ou migrez la VM, puis démarrez-la</translation>
    </message>
    <message>
        <source>Shut %1 down, move it to %2 and start it there</source>
        <translation>Arrêter %1, la déplacer vers %2, puis la redémarrer</translation>
    </message>
    <message>
        <source>An earlier action was interrupted: %1. Current state: %2</source>
        <translation>Une action antérieure a été interrompue&#xa0;: %1. État actuel&#xa0;: %2</translation>
    </message>
    <message>
        <source>read by the daemon</source>
        <translation>chargée par le démon</translation>
    </message>
    <message>
        <source>Guest %1 belongs to %2 by its configuration or by %4: on %3 its process is ended, for the guest like a power cut</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>La VM %1 appartient à %2, par sa configuration ou par %4&#xa0;: sur %3, son processus est terminé, pour elle comme une coupure de courant</translation>
    </message>
    <message>
        <source>Guest %1 is frozen: unfreeze it first (%2)</source>
        <translation>Le service HA de la VM %1 est gelé. Dégelez-le d’abord (%2)</translation>
    </message>
    <message>
        <source>%1 (since %2)</source>
        <translation>%1 (depuis le %2)</translation>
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
        <source>The recovery step “%1” was skipped because the action lock was lost. Run it manually if it is still needed.</source>
        <translation>L’étape de rétablissement «&#xa0;%1&#xa0;» n’a pas été exécutée, car le verrou d’action a été perdu. Exécutez-la manuellement si nécessaire.</translation>
    </message>
    <message>
        <source>%1 has %2 of changes not replicated to %3. Once %1 is Secondary, DRBD may discard these changes on reconnection (%4).</source>
        <translation>%2 de modifications de %1 ne sont pas répliqués vers %3. Une fois %1 passé en Secondary, DRBD risque de les écraser à la reconnexion (%4).</translation>
    </message>
    <message>
        <source>%1 is Secondary on %2. Make it Primary there first.</source>
        <translation>%1 est Secondary sur %2. Passez-la d’abord en Primary sur ce nœud.</translation>
    </message>
    <message>
        <source>The volume groups on %1 and %2 differ</source>
        <translation>Les groupes de volumes diffèrent entre %1 et %2</translation>
    </message>
    <message>
        <source>Compare the volume groups on both nodes</source>
        <translation>Comparer les groupes de volumes des deux nœuds</translation>
    </message>
    <message>
        <source>Reconnect %1 to %2</source>
        <translation>Reconnecter %1 à %2</translation>
    </message>
    <message>
        <source>Guest %1 has no saved copy to restore. Finish the repair to restart the guest.</source>
        <translation>La VM %1 n’a pas de copie de secours à restaurer. Terminez la réparation pour la redémarrer.</translation>
    </message>
    <message>
        <source>Check the connection and mark the repair as complete</source>
        <translation>Vérifier la connexion et marquer la réparation comme terminée</translation>
    </message>
    <message>
        <source>No saved copy of %1 is recorded</source>
        <translation>Aucune copie de secours de %1 n’est enregistrée</translation>
    </message>
    <message>
        <source>Guest %1 will then be started on %2</source>
        <translation>La VM %1 sera ensuite démarrée sur %2</translation>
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
        <source>%1 already exists on %2. Move the file or choose another folder.</source>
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
        <source>%1 was modified on %2 during the repair, and the changes are not in any saved copy. Nothing was discarded. Plan the repair again.</source>
        <translation>%1 a été modifié sur %2 pendant la réparation, et aucune copie de secours ne contient ces modifications. Rien n’a été écrasé. Relancez la réparation.</translation>
    </message>
    <message>
        <source>The replication link is down: %1 cannot reach %2. Restore the link first.</source>
        <translation>Le lien de réplication est coupé&#xa0;: %1 ne parvient pas à joindre %2. Rétablissez d’abord le lien.</translation>
    </message>
    <message>
        <source>DRBD is overwriting %1 on %2, the node to keep, and the disconnect failed. Disconnect the resource manually now.</source>
        <translation>DRBD est en train d’écraser %1 sur %2, le nœud à conserver, et la déconnexion a échoué. Déconnectez manuellement la ressource sans attendre.</translation>
    </message>
    <message>
        <source>DRBD began to overwrite %1 on %2, the node to keep, and was disconnected. Check the data on %2 before you reconnect.</source>
        <translation>DRBD a commencé à écraser %1 sur %2, le nœud à conserver, et a été déconnecté. Vérifiez les données de %2 avant de reconnecter la ressource.</translation>
    </message>
    <message>
        <source>%1 and not connected</source>
        <translation>%1 et déconnecté</translation>
    </message>
    <message>
        <source>Mark %1 as Outdated on %2</source>
        <translation>Marquer %1 comme Outdated sur %2</translation>
    </message>
    <message>
        <source>Mark the resync as started</source>
        <translation>Marquer la resynchronisation comme démarrée</translation>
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
        <source>The active option “%1” could make DRBD overwrite %2. Nothing was discarded. Finish the repair to use a full resync instead.</source>
        <translation>L’option active «&#xa0;%1&#xa0;» pourrait amener DRBD à écraser %2. Rien n’a été écrasé. Terminez la réparation pour effectuer à la place une resynchronisation complète.</translation>
    </message>
    <message>
        <source>Resource %1 failed to connect. Check the replication link and the kernel log, then finish the repair.</source>
        <translation>La connexion de la ressource %1 a échoué. Vérifiez le lien de réplication et le journal du noyau, puis terminez la réparation.</translation>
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
        <source>Wait until both nodes are UpToDate</source>
        <translation>Attendre que les deux nœuds soient UpToDate</translation>
    </message>
    <message>
        <source>The files are kept on %1 until you delete them: %2</source>
        <translation>Les fichiers sont conservés sur %1 jusqu’à ce que vous les supprimiez&#xa0;: %2</translation>
    </message>
    <message>
        <source>The disks contain data from two versions. Restore the copy again, unless you have repaired them manually.</source>
        <translation>Les disques contiennent des données de deux versions. Relancez la restauration, sauf si vous les avez réparés manuellement.</translation>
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
        <source>Writes to %1 are in progress on %2, so no checksum is computed</source>
        <translation>Des écritures sont en cours dans %1 sur %2&#xa0;: aucune somme de contrôle n’est calculée</translation>
    </message>
    <message>
        <source>The resync of %1 ran in the wrong direction and overwrote %2.</source>
        <translation>La resynchronisation de %1 s’est faite dans le mauvais sens et a écrasé %2.</translation>
    </message>
    <message>
        <source>%1 on %2 changed during the repair. Check whether a process wrote to it, then finish the repair.</source>
        <translation>Le contenu de %1 a changé sur %2 pendant la réparation. Vérifiez si un processus y a écrit, puis terminez la réparation.</translation>
    </message>
    <message>
        <source>%2 was the source of the resync of %1. The data is in use, so no checksums were compared.</source>
        <translation>%2 a bien été la source de la resynchronisation de %1. Ses données sont en cours d’utilisation&#xa0;: aucune somme de contrôle n’a été comparée.</translation>
    </message>
    <message>
        <source>%1 was the source of the resync. Checksums unchanged: %2</source>
        <translation>%1 a bien été la source de la resynchronisation. Sommes de contrôle inchangées&#xa0;: %2</translation>
    </message>
    <message>
        <source>Compute checksums of inactive data on %1</source>
        <translation>Calculer les sommes de contrôle des volumes inactifs de %1</translation>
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
        <source>Guest %1 runs on both nodes. It is stopped on %2 and keeps running on %3.</source>
        <translation>La VM %1 s’exécute sur les deux nœuds. Elle sera arrêtée sur %2 et restera en marche sur %3.</translation>
    </message>
    <message>
        <source>Guest %1 is managed on %3, so its process on %2 will be killed without a clean shutdown.</source>
        <translation>La VM %1 est gérée sur %3&#xa0;: son processus sur %2 sera arrêté de force, sans arrêt propre.</translation>
    </message>
    <message>
        <source>%1 is Primary on %2. Stop or move the services that use it until it is Secondary.</source>
        <translation>%1 est Primary sur %2. Arrêtez ou déplacez les services qui l’utilisent jusqu’à ce qu’elle passe en Secondary.</translation>
    </message>
    <message>
        <source>Cannot determine which guests on %2 have disks on %1</source>
        <translation>Impossible de déterminer quelles VM de %2 ont des disques sur %1</translation>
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
        <source>%1 is in use on %2. Unmount it or stop the processes that use it.</source>
        <translation>%1 est utilisé sur %2. Démontez-le ou arrêtez les processus qui l’utilisent.</translation>
    </message>
    <message>
        <source>The volumes of %1 on %2 are unknown</source>
        <translation>Les volumes de %1 sur %2 sont inconnus</translation>
    </message>
    <message>
        <source>Volume group %1 has changed since the split brain: its sequence number is %2 on %3 and %4 on %5.</source>
        <translation>Le groupe de volumes %1 a été modifié depuis le split-brain&#xa0;: numéro de séquence %2 sur %3, %4 sur %5.</translation>
    </message>
    <message>
        <source>These volumes will not be saved, because their guests have only run on %2: %1</source>
        <translation>Ces volumes ne seront pas sauvegardés, car leurs VM ne se sont exécutées que sur %2&#xa0;: %1</translation>
    </message>
    <message>
        <source>%1 may contain changes that exist only on %2. Choose a folder on %2 for the copies.</source>
        <translation>%1 peut contenir des modifications présentes uniquement sur %2. Choisissez un dossier sur %2 pour les copies.</translation>
    </message>
    <message>
        <source>The following will first be saved to %3 on %2: %1</source>
        <translation>Sauvegarde préalable dans %3 sur %2&#xa0;: %1</translation>
    </message>
    <message>
        <source>Entire disks will be saved, because %1. Binôme cannot restore an individual guest from such a copy.</source>
        <translation>Les disques seront sauvegardés en entier, car %1. Binôme ne peut pas restaurer une VM individuellement à partir d’une telle copie.</translation>
    </message>
    <message>
        <source>Guest %1 cannot be restored, because only some of its disks are saved.</source>
        <translation>La VM %1 ne pourra pas être restaurée, car seule une partie de ses disques est sauvegardée.</translation>
    </message>
    <message>
        <source>No data has been written on %1 since the split brain</source>
        <translation>Aucune écriture sur %1 depuis le split-brain</translation>
    </message>
    <message>
        <source>Changes made on %2 since the split brain (up to %1) will be overwritten</source>
        <translation>Les modifications effectuées sur %2 depuis le split-brain (jusqu’à %1) seront écrasées</translation>
    </message>
    <message>
        <source>No recommendation: both nodes have unreplicated changes</source>
        <translation>Aucune recommandation&#xa0;: les deux nœuds ont des modifications non répliquées</translation>
    </message>
    <message>
        <source>The after-sb options of %1 differ between the nodes, so DRBD would refuse to connect. Make them the same first.</source>
        <translation>Les options after-sb de %1 diffèrent entre les nœuds&#xa0;: DRBD refuserait la connexion. Harmonisez-les d’abord.</translation>
    </message>
    <message>
        <source>DRBD&apos;s after-sb policy is unknown and could overwrite %1. To prevent this, %2 will be invalidated and fully resynced.</source>
        <translation>La politique after-sb de DRBD est inconnue et pourrait écraser %1. Pour l’éviter, %2 sera invalidé et entièrement resynchronisé.</translation>
    </message>
    <message>
        <source>The option “%3” could make DRBD overwrite %1. To prevent this, %2 will be invalidated and fully resynced.</source>
        <translation>L’option «&#xa0;%3&#xa0;» pourrait amener DRBD à écraser %1. Pour l’éviter, %2 sera invalidé et entièrement resynchronisé.</translation>
    </message>
    <message>
        <source>%1 has no disk to resync to (%2)</source>
        <translation>%1 n’a pas de disque à resynchroniser (%2)</translation>
    </message>
    <message>
        <source>The disk of %1 is %2, so its data cannot be kept</source>
        <translation>Le disque de %1 est %2&#xa0;: ses données ne peuvent pas être conservées</translation>
    </message>
    <message>
        <source>The replication link is down. Restore it first.</source>
        <translation>Le lien de réplication est coupé. Rétablissez-le d’abord.</translation>
    </message>
    <message>
        <source>This cannot be undone: the data on %1 will be overwritten with the data from %2</source>
        <translation>Opération irréversible&#xa0;: les données de %1 seront écrasées par celles de %2</translation>
    </message>
    <message>
        <source>These guests will remain stopped until you restore or drop their saved copies: %1</source>
        <translation>Ces VM resteront arrêtées tant que vous n’aurez pas restauré ou abandonné leur copie de secours&#xa0;: %1</translation>
    </message>
    <message>
        <source>After the repair, these guests will be restarted with the data from %2: %1</source>
        <translation>Après la réparation, ces VM seront redémarrées avec les données de %2&#xa0;: %1</translation>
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
        <translation>Passer %1 en Primary sur %2 pour lister ses volumes</translation>
    </message>
    <message>
        <source>%1 is Secondary on both nodes, so LVM cannot list the volumes. Nothing is discarded yet. Plan the repair again afterwards.</source>
        <translation>%1 est Secondary sur les deux nœuds&#xa0;: LVM ne peut pas lister les volumes. Aucune donnée n’est écrasée à cette étape. Relancez ensuite la réparation.</translation>
    </message>
    <message>
        <source>Repair %1: keep %2, discard %3</source>
        <translation>Réparer %1&#xa0;: conserver %2, écraser %3</translation>
    </message>
    <message>
        <source>There is no evidence of a split brain: %1</source>
        <translation>Aucun signe de split-brain&#xa0;: %1</translation>
    </message>
    <message>
        <source>%1 was reconnected outside this repair, so Binôme cannot verify which copy was kept.</source>
        <translation>%1 a été reconnectée en dehors de cette réparation&#xa0;: Binôme ne peut pas vérifier quelle copie a été conservée.</translation>
    </message>
    <message>
        <source>Record the repair on both nodes</source>
        <translation>Enregistrer la réparation sur les deux nœuds</translation>
    </message>
    <message>
        <source>%1 has no split brain and no unfinished repair</source>
        <translation>Aucun split-brain ni réparation inachevée sur %1</translation>
    </message>
    <message>
        <source>%1 is disconnected. Reconnect it first.</source>
        <translation>%1 est déconnectée. Reconnectez-la d’abord.</translation>
    </message>
    <message>
        <source>%1 has a new split brain. Choose the node whose changes will be discarded.</source>
        <translation>%1 est de nouveau en split-brain. Choisissez le nœud dont les données seront écrasées.</translation>
    </message>
    <message>
        <source>Guest %1 is not restarted, because its storage is not usable on its node. Make DRBD Primary there, then start the guest.</source>
        <translation>La VM %1 n’est pas redémarrée, car son stockage est inutilisable sur son nœud. Passez DRBD en Primary sur ce nœud, puis démarrez la VM.</translation>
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
        <translation>%1, qui détient la copie, est injoignable</translation>
    </message>
    <message>
        <source>%1 is unreachable, and may have the volumes open</source>
        <translation>%1 est injoignable et utilise peut-être les volumes</translation>
    </message>
    <message>
        <source>Guest %1 is running on %2. Stop it first.</source>
        <translation>La VM %1 est en cours d’exécution sur %2. Arrêtez-la d’abord.</translation>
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
        <source>Not recommended. %1</source>
        <translation>Déconseillé. %1</translation>
    </message>
    <message>
        <source>Data to restore: %1, saved from %2 on %3</source>
        <translation>Données à restaurer&#xa0;: %1 (sauvegarde effectuée depuis %2 le %3)</translation>
    </message>
    <message>
        <source>The current version (%1) will be saved in the same folder as the copy, then replaced</source>
        <translation>La version actuelle (%1) sera sauvegardée dans le dossier de la copie de secours, puis remplacée</translation>
    </message>
    <message>
        <source>%1 is not UpToDate on %2. Wait for the resync.</source>
        <translation>%1 n’est pas UpToDate sur %2. Attendez la fin de la resynchronisation.</translation>
    </message>
    <message>
        <source>%1 must be Primary on %2, which holds the copy. Make it Secondary on %3 first.</source>
        <translation>%1 doit être Primary sur %2, qui détient la copie. Passez-la d’abord en Secondary sur %3.</translation>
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
        <translation>%1 a désormais un snapshot ou est un volume thin, qu’une restauration pourrait saturer. Supprimez le snapshot ou effectuez la restauration manuellement.</translation>
    </message>
    <message>
        <source>The volume group %1 needs %2 for the restored volumes, but only %3 are free.</source>
        <translation>Espace insuffisant dans le groupe de volumes %1 pour les volumes restaurés&#xa0;: %2 nécessaires, %3 libres.</translation>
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
        <source>Save the current %1 to %2</source>
        <translation>Sauvegarder la version actuelle de %1 dans %2</translation>
    </message>
    <message>
        <source>Mark the restore as started</source>
        <translation>Marquer la restauration comme démarrée</translation>
    </message>
    <message>
        <source>%1 is smaller than its saved copy</source>
        <translation>%1 est plus petit que sa copie de secours</translation>
    </message>
    <message>
        <source>Create or extend %1 if it is smaller than %2</source>
        <translation>Créer %1, ou l’agrandir si sa taille est inférieure à %2</translation>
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
        <source>Mark the restore as complete</source>
        <translation>Marquer la restauration comme terminée</translation>
    </message>
    <message>
        <source>Rescan the volume groups on %1</source>
        <translation>Relire les groupes de volumes sur %1</translation>
    </message>
    <message>
        <source>Find the backing disk of %1 on %2</source>
        <translation>Identifier le disque sous-jacent de %1 sur %2</translation>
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
        <source>this node cannot safely be promoted to read its volumes</source>
        <translation>ce nœud ne peut pas être passé en Primary sans risque pour lire ses volumes</translation>
    </message>
    <message>
        <source>The amount of data written on %1 since the split brain is unknown</source>
        <translation>La quantité de données écrites sur %1 depuis le split-brain est inconnue</translation>
    </message>
    <message>
        <source>nothing (no writes on %1 since the split brain)</source>
        <translation>rien (aucune écriture sur %1 depuis le split-brain)</translation>
    </message>
    <message>
        <source>%1 written on %2 since the split brain</source>
        <translation>%1 de données écrites sur %2 depuis le split-brain</translation>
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
        <source>When %1 rejoins, DRBD may discard the changes made by %2 to %3 since the link was lost, without saving them (%4). Repair or reconnect %3 first.</source>
        <translation>À la réintégration de %1, DRBD risque d’écraser, sans les sauvegarder, les modifications apportées par %2 à %3 depuis la coupure du lien (%4). Réparez ou reconnectez d’abord %3.</translation>
    </message>
    <message>
        <source>show and repair a split brain, and restore saved copies</source>
        <translation>afficher et réparer un split-brain, restaurer les copies de secours</translation>
    </message>
    <message>
        <source>With CLUSTER alone, lists split brains, unfinished repairs and saved copies; exit status 1 means that a resource is disconnected. --discard saves the volumes of NODE to FOLDER on that node, overwrites them from the other node, and verifies that the other node did not change. --save adds volumes and --give-up excludes them (GROUP/VOLUME, separated by commas). A guest whose data was saved stays stopped until --restore restores its copy or --drop abandons it; NAME is a guest ID or a volume. --force proceeds even if the operation is not recommended. --finish resumes an interrupted repair. --acknowledge clears the warning about writes that DRBD discarded. --leave-copies is the default.</source>
        <translation>Avec CLUSTER seul, liste les split-brains, les réparations inachevées et les copies de secours&#xa0;; le code de sortie 1 signale une ressource déconnectée. --discard sauvegarde les volumes de NODE dans FOLDER sur ce nœud, les écrase depuis l’autre nœud et vérifie que celui-ci n’a pas changé. --save ajoute des volumes et --give-up en exclut (GROUP/VOLUME, séparés par des virgules). Une VM dont les données ont été sauvegardées reste arrêtée jusqu’à ce que --restore restaure sa copie ou que --drop l’abandonne&#xa0;; NAME est un numéro de VM ou un volume. --force passe outre lorsque l’opération est déconseillée. --finish reprend une réparation interrompue. --acknowledge acquitte l’alerte sur les écritures abandonnées par DRBD. --leave-copies est le comportement par défaut.</translation>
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
        <translation>indiquez une seule option parmi --discard, --finish, --acknowledge, --restore et --drop</translation>
    </message>
    <message>
        <source>expected CLUSTER, and a RESOURCE with --discard, --finish or --acknowledge</source>
        <translation>arguments attendus&#xa0;: CLUSTER, ainsi que RESOURCE avec --discard, --finish ou --acknowledge</translation>
    </message>
    <message>
        <source>--force and --from require --restore or --drop</source>
        <translation>--force et --from nécessitent --restore ou --drop</translation>
    </message>
    <message>
        <source>data lost if this side is discarded: %1</source>
        <translation>données perdues si la copie de ce nœud est écrasée&#xa0;: %1</translation>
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
        <translation>Copie à écraser (recommandation)&#xa0;: celle de %1</translation>
    </message>
    <message>
        <source>Restore the replication link, then choose the side to keep</source>
        <translation>Rétablissez le lien de réplication, puis choisissez la copie à conserver</translation>
    </message>
    <message>
        <source>Choose the side to keep</source>
        <translation>Choisissez la copie à conserver</translation>
    </message>
    <message>
        <source>%1 is partly restored</source>
        <translation>%1&#xa0;: restauration partielle</translation>
    </message>
    <message>
        <source>The disks contain a mix of two versions. Run the restore again.</source>
        <translation>Les disques contiennent un mélange de deux versions. Relancez la restauration.</translation>
    </message>
    <message>
        <source>The current data does not include the writes saved from %1 on %2. Recover the data you need, then drop the copy.</source>
        <translation>Les données en service ne contiennent pas les écritures sauvegardées depuis %1 le %2. Récupérez les données utiles, puis abandonnez la copie.</translation>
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
        <source>Stopped guests: %1. If no console is running it, finish the repair.</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>VM arrêtées&#xa0;: %1. Si aucune console ne l’exécute, terminez la réparation.</translation>
    </message>
    <message>
        <source>Unexpected data change in %1</source>
        <translation>Modification inattendue des données de %1</translation>
    </message>
    <message>
        <source>The data on %1 is not the same as before the repair. Check the data, then acknowledge this warning.</source>
        <translation>Les données de %1 ne sont plus celles d’avant la réparation. Vérifiez-les, puis acquittez cette alerte.</translation>
    </message>
    <message>
        <source>Repair of %1 is not finished</source>
        <translation>Réparation de %1 inachevée</translation>
    </message>
    <message>
        <source>The after-sb policy overwrote up to %1 of %2 on %3, without a backup. Check the guests, then acknowledge this warning.</source>
        <translation>Le %3, la politique after-sb a écrasé jusqu’à %1 de données de %2, sans sauvegarde. Vérifiez les VM, puis acquittez cette alerte.</translation>
    </message>
    <message>
        <source>The after-sb policy overwrote up to %1 of %2, without a backup. Check the guests, then acknowledge this warning.</source>
        <translation>La politique after-sb a écrasé jusqu’à %1 de données de %2, sans sauvegarde. Vérifiez les VM, puis acquittez cette alerte.</translation>
    </message>
    <message>
        <source>DRBD discarded changes on %1</source>
        <translation>Écritures de %1 abandonnées par DRBD</translation>
    </message>
    <message>
        <source>Repair records unreadable on %1</source>
        <translation>Historique des réparations illisible sur %1</translation>
    </message>
    <message>
        <source>The copy is an image of the whole disk. Extract the data you need by hand, then drop the copy.</source>
        <translation>La copie est une image du disque entier. Extrayez-en manuellement les données utiles, puis abandonnez-la.</translation>
    </message>
    <message>
        <source>%1 was not saved, so a restore would mix old and new disks.</source>
        <translation>%1 n’a pas été sauvegardé&#xa0;: une restauration mélangerait anciens et nouveaux disques.</translation>
    </message>
    <message>
        <source>The disks have been in use since the repair. Restoring will overwrite the data written since then.</source>
        <translation>Les disques ont été utilisés depuis la réparation. La restauration écrasera les données écrites depuis.</translation>
    </message>
    <message>
        <source>The guest&apos;s HA state has changed since the repair, so the guest may have run in the meantime.</source>
        <translation>L’état HA de la VM a changé depuis la réparation&#xa0;: elle a peut-être été démarrée entre-temps.</translation>
    </message>
    <message>
        <source>There is no evidence that writes occurred only on %1. The version from %2 may be newer.</source>
        <translation>Rien ne prouve que les écritures ont eu lieu uniquement sur %1. La version de %2 est peut-être plus récente.</translation>
    </message>
    <message>
        <source>The repair recorded no checksum, so later writes to the disks cannot be ruled out.</source>
        <translation>La réparation n’a pas enregistré de somme de contrôle&#xa0;: des écritures ultérieures ne sont pas exclues.</translation>
    </message>
    <message>
        <source>Both nodes hold a saved copy of this data.</source>
        <translation>Les deux nœuds détiennent une copie de secours de ces données.</translation>
    </message>
    <message>
        <source>Guest %1</source>
        <translation>VM %1</translation>
    </message>
    <message>
        <source>mixed data from an interrupted restore</source>
        <translation>données mélangées après une restauration interrompue</translation>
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
        <source>data from %1 at the time of the split brain (%2)</source>
        <translation>données de %1 au moment du split-brain (%2)</translation>
    </message>
    <message>
        <source>data from %1 at the time of the repair (%2)</source>
        <translation>données de %1 au moment de la réparation (%2)</translation>
    </message>
    <message>
        <source>a row of “df -P -T -k”</source>
        <translation>une ligne de «&#xa0;df -P -T -k&#xa0;»</translation>
    </message>
    <message>
        <source>a repair record in format 1</source>
        <translation>un fichier d’état de réparation au format 1</translation>
    </message>
    <message>
        <source>a task ID that starts with “UPID:”</source>
        <translation>un identifiant de tâche commençant par «&#xa0;UPID&#xa0;»</translation>
    </message>
    <message>
        <source>The repair records could not be read from any node</source>
        <translation>L’historique des réparations n’a pu être lu sur aucun nœud</translation>
    </message>
    <message>
        <source>The repair records on %1 cannot be read: %2. Check the files in %3.</source>
        <translation>Impossible de lire l’historique des réparations sur %1&#xa0;: %2. Vérifiez les fichiers de %3.</translation>
    </message>
    <message>
        <source>the resource has several volumes or uses DRBD 9</source>
        <translation>la ressource a plusieurs volumes ou utilise DRBD 9</translation>
    </message>
    <message>
        <source>Guest %1 will start when %2 boots, without the data from its saved copy. Restore or drop the copy first.</source>
        <translation>La VM %1 sera lancée au démarrage de %2, sans les données de sa copie de secours. Restaurez ou abandonnez d’abord la copie.</translation>
    </message>
    <message>
        <source>The state of DRBD cannot be read on %1</source>
        <translation>Impossible de lire l’état de DRBD sur %1</translation>
    </message>
    <message>
        <source>the repair records could not be read</source>
        <translation>l’historique des réparations n’a pas pu être lu</translation>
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
        <translation>Un risque accepté reste affiché, mais le verdict Bascule n’en tient plus compte. La commande status donne l’ID de chaque risque. Seul le profil est modifié.</translation>
    </message>
    <message>
        <source>expected a CLUSTER, accept or reopen, and an ID</source>
        <translation>arguments attendus&#xa0;: CLUSTER, accept ou reopen, et ID</translation>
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
        <translation>Bascule</translation>
    </message>
    <message>
        <source>%1 has no quorum until the other node has joined</source>
        <translation>%1 n’a pas le quorum tant que l’autre nœud n’a pas rejoint le cluster</translation>
    </message>
    <message>
        <source>the cluster uses another link</source>
        <translation>le cluster utilise un autre lien</translation>
    </message>
    <message>
        <source>the cluster link</source>
        <translation>le lien du cluster</translation>
    </message>
    <message>
        <source>No failover if the cluster link fails: %1</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>Pas de bascule si le lien du cluster est coupé&#xa0;: %1</translation>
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
        <source>Ready</source>
        <translation>Prête</translation>
    </message>
    <message numerus="yes">
        <source>Ready, %n design risk(s)</source>
        <translation>
            <numerusform>Prête, %n risque de conception</numerusform>
            <numerusform>Prête, %n risques de conception</numerusform>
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
        <source>guests will not restart if their node fails</source>
        <translation>aucune VM ne redémarrera en cas de panne de son nœud</translation>
    </message>
    <message>
        <source>both nodes keep quorum; %1 survives because it is protected by a fence delay</source>
        <translation>les deux nœuds gardent le quorum&#xa0;; %1 survit grâce à son délai avant fencing</translation>
    </message>
    <message>
        <source>the cluster&apos;s rules allow the guest on %1</source>
        <translation>les règles du cluster autorisent la VM sur %1</translation>
    </message>
    <message>
        <source>%1 runs configuration version %2</source>
        <translation>%1 utilise la version %2 de la configuration</translation>
    </message>
    <message>
        <source>%1 loses its DRBD quorum on %2</source>
        <translation>%1 perd son quorum DRBD sur %2</translation>
    </message>
    <message>
        <source>The section “%1” is missing</source>
        <translation>La section «&#xa0;%1&#xa0;» est absente</translation>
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
        <source>A location constraint stays in place, because %1 would move back without it</source>
        <translation>Une contrainte de placement est conservée pour éviter le retour de %1 sur son nœud d’origine</translation>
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
        <translation>%1&#xa0;: %2 (état attendu&#xa0;: %3)</translation>
    </message>
    <message numerus="yes">
        <source>%n more resource(s) differ</source>
        <translation>
            <numerusform>%n autre ressource diffère</numerusform>
            <numerusform>%n autres ressources diffèrent</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 would power itself off: the fence device for %2 (%3) points to the BMC of %1</source>
        <translation>%1 s’éteindrait lui-même&#xa0;: l’équipement de fencing de %2 (%3) pointe vers la carte IPMI de %1</translation>
    </message>
    <message>
        <source>%1 fences %2 with %3</source>
        <translation>%1 effectue le fencing de %2 avec %3</translation>
    </message>
    <message>
        <source>%1 waits until the SBD watchdog has reset %2</source>
        <translation>%1 attend que le watchdog SBD ait réinitialisé %2</translation>
    </message>
    <message>
        <source>%1 has no fence device for %2</source>
        <translation>%1 n’a aucun équipement de fencing pour %2</translation>
    </message>
    <message>
        <source>the last attempt to fence %2 failed</source>
        <translation>la dernière tentative de fencing de %2 a échoué</translation>
    </message>
    <message>
        <source>The fence device %1 failed on %2 and has recovered</source>
        <translation>L’équipement de fencing %1 a échoué sur %2, puis s’est rétabli</translation>
    </message>
    <message>
        <source>The last attempt to fence %1 failed. Fix the device, then fence the node again or run “stonith_admin --cleanup --history %1”.</source>
        <translation>La dernière tentative de fencing de %1 a échoué. Réparez l’équipement, puis relancez le fencing du nœud ou exécutez «&#xa0;stonith_admin --cleanup --history %1&#xa0;».</translation>
    </message>
    <message>
        <source>%1 has reached its migration-threshold on %2 and needs a cleanup</source>
        <translation>%1 a atteint son migration-threshold sur %2 et nécessite un nettoyage (cleanup)</translation>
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
        <source>%1 is still running</source>
        <translation>%1 est toujours en marche</translation>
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
        <translation>%1 est déjà en marche</translation>
    </message>
    <message>
        <source>Pacemaker will not move %1 to %2; check the resource&apos;s constraints and dependencies</source>
        <translation>Pacemaker ne déplacera pas %1 vers %2&#xa0;; vérifiez les contraintes et les dépendances de la ressource</translation>
    </message>
    <message>
        <source>Pacemaker will not move %1 to %2 (%3)</source>
        <translation>Pacemaker ne déplacera pas %1 vers %2 (%3)</translation>
    </message>
    <message>
        <source>%1 may start, or move back to the node on which it failed</source>
        <translation>%1 peut démarrer, ou revenir sur le nœud où l’échec s’est produit</translation>
    </message>
    <message>
        <source>%1 has no failed action and no fail count</source>
        <translation>%1 n’a ni action en échec ni compteur d’échecs</translation>
    </message>
    <message>
        <source>%1 is still banned from a node</source>
        <translation>Une contrainte exclut encore %1 d’un nœud</translation>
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
        <source>Pacemaker would fence %1, which is outside the cluster and still runs %2. Wait for the node to join first.</source>
        <translation>Pacemaker lancerait le fencing de %1, qui est hors du cluster et exécute encore %2. Attendez d’abord que ce nœud rejoigne le cluster.</translation>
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
        <source>restart on %1 because a dependency restarts</source>
        <translation>redémarrage sur %1, car une dépendance redémarre</translation>
    </message>
    <message>
        <source>move to %1, which still has network connectivity</source>
        <translation>déplacement vers %1, toujours connecté au réseau</translation>
    </message>
    <message>
        <source>crm_simulate failed on %1</source>
        <translation>crm_simulate a échoué sur %1</translation>
    </message>
    <message>
        <source>Pacemaker will not recover the resource until its failures are cleaned up</source>
        <translation>Pacemaker ne relancera la ressource qu’après l’effacement de ses échecs (cleanup)</translation>
    </message>
    <message>
        <source>Pacemaker is recovering it</source>
        <translation>Reprise par Pacemaker en cours</translation>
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
        <source>restart on %1 (no DRBD disk to check)</source>
        <translation>redémarrage sur %1 (aucun disque DRBD à vérifier)</translation>
    </message>
    <message>
        <source>no VMs or containers to restart on %1</source>
        <translation>aucune VM ni aucun conteneur à redémarrer sur %1</translation>
    </message>
    <message>
        <source>Checking…</source>
        <translation>Vérification…</translation>
    </message>
    <message>
        <source>These guests will remain stopped until you extract their data manually and drop the saved copies: %1</source>
        <translation>Ces VM resteront arrêtées tant que vous n’aurez pas extrait leurs données, puis abandonné leur copie de secours&#xa0;: %1</translation>
    </message>
    <message>
        <source>Nothing will be replaced, because the data existed only on %1</source>
        <translation>Rien ne sera remplacé, car les données n’existaient que sur %1</translation>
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
        <source>An earlier saved copy contains the guest&apos;s latest data, unless the guest has run since: %1</source>
        <translation>Une copie de secours antérieure contient les données les plus récentes de la VM, sauf si celle-ci a redémarré depuis&#xa0;: %1</translation>
    </message>
    <message>
        <source>%1 has %2 of %3 votes</source>
        <translation>%1 a %2 votes sur %3</translation>
    </message>
    <message>
        <source>The BMC %1 refused the cipher suite. Set a suite that it accepts on the fence device, usually 3 or 17.</source>
        <translation>La carte IPMI %1 a refusé la suite de chiffrement. Indiquez sur l’équipement de fencing une suite qu’elle accepte, en général 3 ou 17.</translation>
    </message>
    <message>
        <source>%1; stop corosync on all nodes first</source>
        <translation>%1&#xa0;; arrêtez d’abord corosync sur tous les nœuds</translation>
    </message>
    <message>
        <source>if the cluster uses diskless SBD, first raise SBD_WATCHDOG_TIMEOUT above the sync_timeout of 30 s, raise stonith-watchdog-timeout accordingly, and restart the cluster; otherwise SBD can reset both nodes</source>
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
        <source>this file removes all active links</source>
        <translation>ce fichier supprime tous les liens actifs</translation>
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
        <source>this file uses corosync 2 keys and was checked for that version; corosync 3 does not start with it</source>
        <translation>ce fichier utilise des clés de corosync 2 et a été vérifié pour cette version&#xa0;; il empêche le démarrage de corosync 3</translation>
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
        <source>if corosync is running, it disables the quorum device and then fails at its next start</source>
        <translation>s’il est en cours d’exécution, corosync désactive le QDevice, et son prochain démarrage échoue</translation>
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
        <translation>le paramètre model du QDevice est absent</translation>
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
        <source>Proxmox VE only: nodes self-fence when they lose quorum, which never happens with two_node</source>
        <translation>Proxmox VE uniquement&#xa0;: les nœuds se réinitialisent (self-fencing) à la perte du quorum, ce qui n’arrive jamais avec two_node</translation>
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
        <translation>sans nodelist, la section quorum exige expected_votes</translation>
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
        <translation>remplacez cet espace insécable par un espace ordinaire</translation>
    </message>
    <message>
        <source>if this file is for Proxmox VE, pvecm and the web interface cannot read it</source>
        <translation>si ce fichier est destiné à Proxmox VE, pvecm et l’interface web ne peuvent pas le lire</translation>
    </message>
    <message>
        <source>Proxmox VE requires “%1: VALUE”, with a space after the colon and none in the value</source>
        <translation>Proxmox VE exige un espace après le deux-points qui suit %1, et aucun dans la valeur</translation>
    </message>
    <message>
        <source>Proxmox VE requires a space before “{”</source>
        <translation>Proxmox VE exige un espace avant «&#xa0;{&#xa0;»</translation>
    </message>
    <message>
        <source>%1 is larger than the limit of %2.</source>
        <translation>%1 dépasse la limite de %2.</translation>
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
        <translation>le fichier n’est ni un cluster.conf (XML) ni un corosync.conf</translation>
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
        <translation>le format d’entrée de %1 est décrit dans binomectl-parse(1)</translation>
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
        <translation>%1 est membre mais injoignable depuis ce poste&#xa0;: les nœuds utiliseraient des fichiers différents. Rétablissez d’abord la connexion</translation>
    </message>
    <message>
        <source>The link status of %1 is unknown, so no link can be removed. Check “corosync-cfgtool -s” there</source>
        <translation>L’état des liens de %1 est inconnu&#xa0;: aucun lien ne peut être retiré. Vérifiez «&#xa0;corosync-cfgtool -s&#xa0;» sur ce nœud</translation>
    </message>
    <message>
        <source>This file would split the cluster: it removes every link that is currently connected on %1. Keep at least one connected link</source>
        <translation>Ce fichier partitionnerait le cluster&#xa0;: il supprime tous les liens actuellement connectés sur %1. Conservez au moins un lien connecté</translation>
    </message>
    <message>
        <source>corosync-qdevice is still running and will fail if its section is removed from the file. Stop the service on all nodes first</source>
        <translation>corosync-qdevice est encore actif et échouera si sa section est retirée du fichier. Arrêtez d’abord ce service sur tous les nœuds</translation>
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
        <source>corosync on %1 has not loaded the change to %2. Check “journalctl -u corosync” on that node</source>
        <translation>Sur %1, corosync n’a pas chargé la modification de %2. Consultez «&#xa0;journalctl -u corosync&#xa0;» sur ce nœud</translation>
    </message>
    <message>
        <source>Check that corosync on %1 has loaded the changes</source>
        <translation>Vérifier que corosync a chargé les modifications sur %1</translation>
    </message>
    <message>
        <source>The cluster is split: %1 no longer lists %2 as a member</source>
        <translation>Le cluster est partitionné&#xa0;: %2 n’est plus membre selon %1</translation>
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
        <source>%1 differs between %2 and %3, so the nodes would be unable to communicate. Copy the same key to all nodes</source>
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
        <source>the replica is %1 old (schedule: %2)</source>
        <translation>le dernier réplica remonte à %1 (planification&#xa0;: %2)</translation>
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
        <translation>le dernier réplica remonte à %1&#xa0;; %2</translation>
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
        <translation>le réplica le plus ancien remonte à %1</translation>
    </message>
    <message>
        <source>the oldest replica is %1 old; local disks without a replica: %2</source>
        <translation>le réplica le plus ancien remonte à %1&#xa0;; disques locaux sans réplica&#xa0;: %2</translation>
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
        <translation>le réplica remonte à %1 et sa tâche est désactivée</translation>
    </message>
    <message>
        <source>its replication job is disabled</source>
        <translation>sa tâche de réplication est désactivée</translation>
    </message>
    <message>
        <source>%1 has no replica of the guest&apos;s disks: %2</source>
        <translation>%1 n’a pas de réplica des disques de la VM&#xa0;: %2</translation>
    </message>
    <message>
        <source>restart on %1 with old data: %2</source>
        <translation>redémarrage sur %1 avec des données anciennes&#xa0;: %2</translation>
    </message>
    <message>
        <source>%1 is not running on %2</source>
        <translation>%1 n’est pas en cours d’exécution sur %2</translation>
    </message>
    <message>
        <source>pve-ha-lrm on %1 has not reported its status for %2</source>
        <translation>pve-ha-lrm sur %1 n’a pas signalé son état depuis %2</translation>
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
        <source>the HA manager is idle: no guest is under HA</source>
        <translation>le gestionnaire HA est inactif&#xa0;: aucune VM n’est en HA</translation>
    </message>
    <message>
        <source>the HA manager does not consider %1 online</source>
        <translation>le gestionnaire HA ne considère pas %1 comme en ligne</translation>
    </message>
    <message>
        <source>the HA services are running on %1</source>
        <translation>les services HA sont actifs sur %1</translation>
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
        <source>HA cannot continue until the following problem is fixed: %1</source>
        <translation>La HA ne peut pas continuer tant que ce problème subsiste&#xa0;: %1</translation>
    </message>
    <message>
        <source>If %1 has not shut down after 60 s, the command fails</source>
        <translation>Si %1 ne s’est pas arrêtée au bout de 60 s, la commande échouera</translation>
    </message>
    <message>
        <source>If %1 has not shut down after 60 s, HA will power it off and unsaved data will be lost</source>
        <translation>Si %1 ne s’est pas arrêtée au bout de 60 s, la HA forcera son arrêt et les données non enregistrées seront perdues</translation>
    </message>
    <message>
        <source>HA would immediately migrate %1 back, because group %3 prefers %2. Change the group&apos;s priorities or set nofailback</source>
        <translation>La HA ramènerait aussitôt %1, car le groupe %3 donne la priorité à %2. Modifiez les priorités du groupe ou activez nofailback</translation>
    </message>
    <message>
        <source>HA would immediately migrate %1 back, because rule %3 prefers %2. Change the rule&apos;s priorities or disable failback</source>
        <translation>La HA ramènerait aussitôt %1, car la règle %3 donne la priorité à %2. Modifiez les priorités de la règle ou désactivez failback</translation>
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
        <source>%1 will be removed from HA rule %2. Adding the guest back to HA will not restore its rule membership</source>
        <translation>%1 sera retirée de la règle HA %2. Remettre la VM en HA ne la réintégrera pas dans cette règle</translation>
    </message>
    <message>
        <source>%1 will be removed from HA group %2. Adding the guest back to HA will not restore its group membership</source>
        <translation>%1 sera retirée du groupe HA %2. Remettre la VM en HA ne la réintégrera pas dans ce groupe</translation>
    </message>
    <message>
        <source>HA rule %2 will be deleted because %1 is its only resource. Adding the guest back to HA will not restore the rule</source>
        <translation>La règle HA %2 sera supprimée, car %1 en est la seule ressource. Remettre la VM en HA ne rétablira pas la règle</translation>
    </message>
    <message>
        <source>HA rules keep these guests running on %1: %2</source>
        <translation>Des règles HA maintiennent ces VM en marche sur %1&#xa0;: %2</translation>
    </message>
    <message>
        <source>These guests will return to %1: %2</source>
        <translation>Ces VM reviendront sur %1&#xa0;: %2</translation>
    </message>
    <message>
        <source>%1 will start from its replica, and changes made since the last replication will be lost. To keep them, migrate the guest first</source>
        <translation>%1 démarrera depuis son réplica, et les modifications faites depuis la dernière réplication seront perdues. Pour les conserver, migrez d’abord la VM</translation>
    </message>
    <message>
        <source>These guests will be shut down, and HA cannot start them on %1: %2</source>
        <translation>Ces VM seront arrêtées et la HA ne pourra pas les démarrer sur %1&#xa0;: %2</translation>
    </message>
    <message>
        <source>These guests will be shut down, then started on %1 about 2 minutes later: %2</source>
        <translation>Ces VM seront arrêtées, puis démarrées sur %1 environ 2 minutes plus tard&#xa0;: %2</translation>
    </message>
    <message>
        <source>With shutdown policy “migrate”, %1 would wait indefinitely for guests that HA rules restrict to this node. Stop these guests first: %2</source>
        <translation>Avec la politique d’arrêt «&#xa0;migrate&#xa0;», %1 attendrait indéfiniment les VM que des règles HA limitent à ce nœud. Arrêtez d’abord ces VM&#xa0;: %2</translation>
    </message>
    <message>
        <source>The HA shutdown policy is “%1”. To avoid an outage of VMs, put %2 into maintenance first</source>
        <translation>La politique d’arrêt HA est «&#xa0;%1&#xa0;». Pour éviter une interruption des VM, mettez d’abord %2 en maintenance</translation>
    </message>
    <message>
        <source>Wait until the HA guests of %1 are running</source>
        <translation>Attendre que les VM en HA de %1 soient en marche</translation>
    </message>
    <message>
        <source>The user on %1 has no permission to read /etc/pve, so the cluster state is unknown. Log in as root, or allow this user to use sudo</source>
        <translation>Le compte utilisé sur %1 ne peut pas lire /etc/pve&#xa0;: l’état du cluster est inconnu. Connectez-vous en root, ou autorisez ce compte à utiliser sudo</translation>
    </message>
    <message>
        <source>HA cannot recover guests on %1: %2</source>
        <translation>La HA ne peut pas relancer de VM sur %1&#xa0;: %2</translation>
    </message>
    <message>
        <source>The HA manager is not active. It needs quorum and a running pve-ha-crm</source>
        <translation>Le gestionnaire HA n’est pas actif. Il nécessite le quorum et un service pve-ha-crm démarré</translation>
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
        <translation>Les VM ayant un disque sur %1 peuvent être ralenties pendant l’opération</translation>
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
        <source>%1 is still a member</source>
        <translation>%1 est toujours membre</translation>
    </message>
    <message>
        <source>%1 does not report its votes</source>
        <translation>%1 n’indique pas ses votes</translation>
    </message>
    <message>
        <source>the vote count on %1 is %2 instead of %3</source>
        <translation>%1 compte %2 votes au lieu de %3</translation>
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
        <translation>aucune prévision</translation>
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
        <source>no members</source>
        <translation>aucun membre</translation>
    </message>
    <message>
        <source>%1 (not predicted: %2)</source>
        <translation>%1 (aucune prévision pour %2)</translation>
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
        <translation>%1 (quorum&#xa0;: %2)</translation>
    </message>
    <message>
        <source>Expected end state:</source>
        <translation>État final attendu&#xa0;:</translation>
    </message>
    <message>
        <source>fence loop: the fenced node reboots and fences the other; keep one node powered off until the link is repaired</source>
        <translation>boucle de fencing&#xa0;: après son redémarrage, chaque nœud lance le fencing de l’autre&#xa0;; laissez un nœud éteint jusqu’à la réparation du lien</translation>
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
        <translation>À l’arrêt tant que la copie de secours n’est pas restaurée ou abandonnée&#xa0;: %1</translation>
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
        <source>The HA manager may start or move the following: %1</source>
        <translation>La HA peut démarrer ou déplacer&#xa0;: %1</translation>
    </message>
    <message>
        <source>%1. %2</source>
        <translation>%1. %2</translation>
    </message>
    <message>
        <source>The effect on other resources is not predicted</source>
        <translation>L’effet sur les autres ressources ne peut pas être prévu</translation>
    </message>
    <message>
        <source>This user is not allowed to read the cluster configuration. Log in as root, or enable sudo.</source>
        <translation>Cet utilisateur n’est pas autorisé à lire la configuration du cluster. Connectez-vous en tant que root ou activez sudo.</translation>
    </message>
    <message>
        <source>Pacemaker rejects this change as invalid for the CIB&apos;s schema. Check the CIB with crm_verify, or upgrade it with cibadmin --upgrade.</source>
        <translation>Pacemaker rejette cette modification, non conforme au schéma de la CIB. Vérifiez la CIB avec crm_verify, ou mettez-la à niveau avec cibadmin --upgrade.</translation>
    </message>
    <message>
        <source>Pacemaker will recalculate the placement of %1 at the next cluster recheck. The plan shows the worst case.</source>
        <translation>Pacemaker recalculera le placement de %1 à la prochaine réévaluation du cluster. Le plan présente le cas le plus défavorable.</translation>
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
        <source>Standby will demote %1, so resources that depend on it cannot migrate live. Move them first to avoid an outage.</source>
        <translation>La mise en standby rétrogradera %1&#xa0;: les ressources qui en dépendent ne pourront pas migrer à chaud. Déplacez-les d’abord pour éviter une coupure.</translation>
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
        <source>Incident on cluster %1</source>
        <translation>Incident sur le cluster %1</translation>
    </message>
    <message>
        <source>From %1 to %2 (%3)</source>
        <translation>Du %1 au %2 (%3)</translation>
    </message>
    <message>
        <source>Events:</source>
        <translation>Événements&#xa0;:</translation>
    </message>
    <message>
        <source>Guest %1 running on both nodes</source>
        <translation>VM %1 active sur les deux nœuds</translation>
    </message>
    <message>
        <source>it is not responding</source>
        <translation>elle ne répond plus</translation>
    </message>
    <message>
        <source>Guest %1 is not running</source>
        <translation>VM %1 à l’arrêt</translation>
    </message>
    <message>
        <source>its node %1 is unreachable</source>
        <translation>son nœud %1 est injoignable</translation>
    </message>
    <message>
        <source>Guest %1: state unknown</source>
        <translation>VM %1&#xa0;: état inconnu</translation>
    </message>
    <message>
        <source>it will not be recovered if its node fails</source>
        <translation>elle ne sera pas relancée en cas de panne de son nœud</translation>
    </message>
    <message>
        <source>No guests configured to run</source>
        <translation>Aucune VM configurée pour démarrer</translation>
    </message>
    <message numerus="yes">
        <source>%1 of %n guest(s) running</source>
        <translation>
            <numerusform>%1 VM sur %n en marche</numerusform>
            <numerusform>%1 VM sur %n en marche</numerusform>
        </translation>
    </message>
    <message>
        <source>each runs on exactly one node</source>
        <translation>chacune s’exécute sur un seul nœud</translation>
    </message>
    <message>
        <source>Unknown</source>
        <translation>Inconnu</translation>
    </message>
    <message>
        <source>no node is reachable</source>
        <translation>aucun nœud n’est joignable</translation>
    </message>
    <message>
        <source>no node reports its running guests</source>
        <translation>aucun nœud ne fournit la liste de ses VM en marche</translation>
    </message>
    <message>
        <source>the resync is stalled</source>
        <translation>la resynchronisation est bloquée</translation>
    </message>
    <message>
        <source>no replicated resource found</source>
        <translation>aucune ressource répliquée détectée</translation>
    </message>
    <message>
        <source>Both copies are in sync</source>
        <translation>Les deux copies sont synchronisées</translation>
    </message>
    <message>
        <source>no valid copy: both sides are Inconsistent</source>
        <translation>aucune copie valide&#xa0;: les deux disques sont à l’état Inconsistent</translation>
    </message>
    <message>
        <source>the copy on %1 is %2</source>
        <translation>la copie de %1 est à l’état %2</translation>
    </message>
    <message>
        <source>connected, but %1 out of sync</source>
        <translation>connecté, mais avec un écart de %1</translation>
    </message>
    <message>
        <source>in sync</source>
        <translation>synchronisé</translation>
    </message>
    <message>
        <source>%1 reports %2, %3 is unreachable</source>
        <translation>%1 indique %2, %3 est injoignable</translation>
    </message>
    <message>
        <source>conflicting states: %1 on %2, %3 on %4</source>
        <translation>états contradictoires&#xa0;: %1 sur %2, %3 sur %4</translation>
    </message>
    <message>
        <source>no node with this resource is reachable</source>
        <translation>aucun nœud hébergeant cette ressource n’est joignable</translation>
    </message>
    <message>
        <source>%1 is reachable</source>
        <translation>%1 est joignable</translation>
    </message>
    <message>
        <source>%1 unreachable since %2</source>
        <translation>%1 injoignable depuis %2</translation>
    </message>
    <message>
        <source>%1: BMC reports power on</source>
        <translation>%1&#xa0;: allumé selon sa carte IPMI</translation>
    </message>
    <message>
        <source>%1: BMC reports power off</source>
        <translation>%1&#xa0;: éteint selon sa carte IPMI</translation>
    </message>
    <message>
        <source>%1: BMC reports a power cycle</source>
        <translation>%1&#xa0;: cycle d’alimentation en cours selon sa carte IPMI</translation>
    </message>
    <message>
        <source>%1: BMC reports no power state</source>
        <translation>%1&#xa0;: sa carte IPMI n’indique pas l’état de l’alimentation</translation>
    </message>
    <message>
        <source>the BMC of %1 stopped responding</source>
        <translation>la carte IPMI de %1 ne répond plus</translation>
    </message>
    <message>
        <source>%1 lost the quorum disk vote</source>
        <translation>%1 a perdu le vote du disque de quorum</translation>
    </message>
    <message>
        <source>%1 has the quorum disk vote</source>
        <translation>%1 dispose du vote du disque de quorum</translation>
    </message>
    <message>
        <source>guest %1 is now running on %2</source>
        <translation>la VM %1 s’exécute désormais sur %2</translation>
    </message>
    <message>
        <source>guest %1 is running on %2</source>
        <translation>la VM %1 s’exécute sur %2</translation>
    </message>
    <message>
        <source>guest %1 is not running on any node</source>
        <translation>la VM %1 ne s’exécute sur aucun nœud</translation>
    </message>
    <message>
        <source>the state of guest %1 is unknown</source>
        <translation>l’état de la VM %1 est inconnu</translation>
    </message>
    <message>
        <source>the clustat header</source>
        <translation>l’en-tête de clustat</translation>
    </message>
    <message>
        <source>the uptime in seconds</source>
        <translation>l’uptime en secondes</translation>
    </message>
    <message>
        <source>a minor number higher than the previous one</source>
        <translation>un numéro mineur supérieur au précédent</translation>
    </message>
    <message>
        <source>a space</source>
        <translation>un espace</translation>
    </message>
    <message>
        <source>a guest ID</source>
        <translation>un ID de VM</translation>
    </message>
    <message>
        <source>migration progress figures</source>
        <translation>les valeurs de progression d’une migration</translation>
    </message>
    <message>
        <source>unexpected end of file</source>
        <translation>fin de fichier inattendue</translation>
    </message>
    <message>
        <source>unexpected end of file: “&lt;%1&gt;” in line %2 is not closed</source>
        <translation>fin de fichier inattendue&#xa0;: «&#xa0;&lt;%1&gt;&#xa0;», ligne %2, n’est pas fermé</translation>
    </message>
    <message>
        <source>unexpected “&lt;/%1&gt;”: the tag in line %2 already ends with “/&gt;”</source>
        <translation>«&#xa0;&lt;/%1&gt;&#xa0;» inattendu&#xa0;: la balise de la ligne %2 se termine déjà par «&#xa0;/&gt;&#xa0;»</translation>
    </message>
    <message>
        <source>found “&lt;/%1&gt;”, expected “&lt;/%2&gt;” (opened in line %3)</source>
        <translation>«&#xa0;&lt;/%1&gt;&#xa0;» trouvé à la place de «&#xa0;&lt;/%2&gt;&#xa0;» (ouvert ligne %3)</translation>
    </message>
    <message>
        <source>duplicate attribute “%1”</source>
        <translation>attribut «&#xa0;%1&#xa0;» en double</translation>
    </message>
    <message>
        <source>entity declarations are not allowed</source>
        <translation>les déclarations d’entités ne sont pas autorisées</translation>
    </message>
    <message>
        <source>the root element of cluster.conf must be “&lt;cluster&gt;”</source>
        <translation>l’élément racine de cluster.conf doit être «&#xa0;&lt;cluster&gt;&#xa0;»</translation>
    </message>
    <message>
        <source>The command timed out on %1</source>
        <translation>La commande a dépassé le délai imparti sur %1</translation>
    </message>
    <message>
        <source>Cannot read cluster.conf on %1</source>
        <translation>Impossible de lire cluster.conf sur %1</translation>
    </message>
    <message>
        <source>cman is not responding on %1</source>
        <translation>cman ne répond pas sur %1</translation>
    </message>
    <message>
        <source>drbdadm cannot list the resources on %1</source>
        <translation>drbdadm ne peut pas lister les ressources sur %1</translation>
    </message>
    <message>
        <source>open-iscsi is not responding on %1</source>
        <translation>open-iscsi ne répond pas sur %1</translation>
    </message>
    <message>
        <source>tgtd is not responding on %1</source>
        <translation>tgtd ne répond pas sur %1</translation>
    </message>
    <message>
        <source>clustat cannot query cman on %1</source>
        <translation>clustat ne peut pas interroger cman sur %1</translation>
    </message>
    <message>
        <source>No power state was requested.</source>
        <translation>Aucun état d’alimentation n’a été demandé.</translation>
    </message>
    <message>
        <source>The BMC %1 does not accept cipher suite 3, the only one Binôme supports. Connect through a node instead.</source>
        <translation>La carte IPMI %1 n’accepte pas la suite de chiffrement 3, la seule prise en charge par Binôme. Passez par un nœud.</translation>
    </message>
    <message>
        <source>The BMC %1 only supports IPMI 1.5, which Binôme does not use. Connect through a node instead.</source>
        <translation>La carte IPMI %1 ne prend en charge qu’IPMI 1.5, que Binôme n’utilise pas. Passez par un nœud.</translation>
    </message>
    <message>
        <source>The BMC %1 has reached its session limit.</source>
        <translation>La carte IPMI %1 a atteint son nombre maximal de sessions.</translation>
    </message>
    <message>
        <source>The BMC %1 returned an error.</source>
        <translation>La carte IPMI %1 a renvoyé une erreur.</translation>
    </message>
    <message>
        <source>The BMC %1 does not recognize this user.</source>
        <translation>La carte IPMI %1 ne reconnaît pas cet utilisateur.</translation>
    </message>
    <message>
        <source>The BMC %1 sent an invalid IPMI 2.0 response.</source>
        <translation>La carte IPMI %1 a envoyé une réponse non conforme à IPMI 2.0.</translation>
    </message>
    <message>
        <source>The BMC %1 is not responding.</source>
        <translation>La carte IPMI %1 ne répond pas.</translation>
    </message>
    <message>
        <source>The address of the BMC %1 cannot be resolved.</source>
        <translation>Impossible de résoudre l’adresse de la carte IPMI %1.</translation>
    </message>
    <message>
        <source>The user has insufficient privileges on the BMC %1. Power control requires OPERATOR, and reading the power state requires USER.</source>
        <translation>Privilèges insuffisants sur la carte IPMI %1. Il faut OPERATOR pour commander l’alimentation et USER pour lire son état.</translation>
    </message>
    <message>
        <source>The BMC %1 did not respond to the power command. The command may or may not have been executed.</source>
        <translation>La carte IPMI %1 n’a pas répondu à la commande d’alimentation. Impossible de savoir si la commande a été exécutée.</translation>
    </message>
    <message>
        <source>Cancelled. No power command was sent to the BMC %1.</source>
        <translation>Opération annulée. Aucune commande d’alimentation n’a été envoyée à la carte IPMI %1.</translation>
    </message>
    <message>
        <source>Cancelled after the power command was sent to the BMC %1. The command may or may not have been executed.</source>
        <translation>Opération annulée après l’envoi de la commande d’alimentation à la carte IPMI %1. La commande a peut-être été exécutée.</translation>
    </message>
    <message>
        <source>The credentials for the BMC %1 are too long: IPMI allows 16 bytes for the user name and 20 for the password.</source>
        <translation>Les identifiants de la carte IPMI %1 sont trop longs&#xa0;: IPMI autorise 16 octets pour l’utilisateur et 20 pour le mot de passe.</translation>
    </message>
    <message>
        <source>The BMC %1 sent an incomplete response.</source>
        <translation>La carte IPMI %1 a envoyé une réponse incomplète.</translation>
    </message>
    <message>
        <source>“%1” is not a valid login.</source>
        <translation>«&#xa0;%1&#xa0;» n’est pas un identifiant valide.</translation>
    </message>
    <message>
        <source>“%1” duplicates the name of another machine.</source>
        <translation>«&#xa0;%1&#xa0;» est déjà le nom d’une autre machine.</translation>
    </message>
    <message>
        <source>“%1” creates a loop of jump hosts.</source>
        <translation>«&#xa0;%1&#xa0;» crée une boucle entre les hôtes de rebond.</translation>
    </message>
    <message>
        <source>“%1” is longer than 64 characters, or starts or ends with a space.</source>
        <translation>«&#xa0;%1&#xa0;» dépasse 64 caractères, ou commence ou se termine par un espace.</translation>
    </message>
    <message>
        <source>“%1” must be a single-line string.</source>
        <translation>«&#xa0;%1&#xa0;» doit être une chaîne d’une seule ligne.</translation>
    </message>
    <message>
        <source>“%1” must be an integer in the allowed range.</source>
        <translation>«&#xa0;%1&#xa0;» doit être un entier dans la plage autorisée.</translation>
    </message>
    <message>
        <source>“%1” has a value that this release does not support.</source>
        <translation>«&#xa0;%1&#xa0;» a une valeur non prise en charge par cette version.</translation>
    </message>
    <message>
        <source>No keychain is available on this system. Passwords are requested each time.</source>
        <translation>Aucun trousseau n’est disponible sur ce système. Les mots de passe sont demandés à chaque fois.</translation>
    </message>
    <message>
        <source>Access to the keychain was denied.</source>
        <translation>L’accès au trousseau a été refusé.</translation>
    </message>
    <message>
        <source>The keychain returned an error.</source>
        <translation>Le trousseau a renvoyé une erreur.</translation>
    </message>
    <message>
        <source>The keychain is not responding.</source>
        <translation>Le trousseau ne répond pas.</translation>
    </message>
    <message>
        <source>Run binomectl COMMAND --help for details.</source>
        <translation>Lancez binomectl COMMAND --help pour plus de détails.</translation>
    </message>
    <message>
        <source>missing COMMAND</source>
        <translation>argument COMMAND manquant</translation>
    </message>
    <message>
        <source>found: %1</source>
        <translation>trouvé&#xa0;: %1</translation>
    </message>
    <message>
        <source>missing FORMAT</source>
        <translation>argument FORMAT manquant</translation>
    </message>
    <message>
        <source>expected one FILE, got %1</source>
        <translation>un seul argument FILE attendu, %1 reçus</translation>
    </message>
    <message>
        <source>the roles after %1 or %2</source>
        <translation>les rôles après %1 ou %2</translation>
    </message>
    <message>
        <source>the disk states after %1 or %2</source>
        <translation>les états des disques après %1 ou %2</translation>
    </message>
    <message>
        <source>No response within %1</source>
        <translation>Aucune réponse dans un délai de %1</translation>
    </message>
    <message>
        <source>No response</source>
        <translation>Pas de réponse</translation>
    </message>
    <message>
        <source>Invalid response from the machine; retrying</source>
        <translation>Réponse invalide de la machine&#xa0;; nouvelle tentative</translation>
    </message>
    <message>
        <source>Cannot query the machine: %1</source>
        <translation>Impossible d’interroger la machine&#xa0;: %1</translation>
    </message>
    <message>
        <source>The output of the discovery probe is truncated</source>
        <translation>La sortie de la sonde de détection est tronquée</translation>
    </message>
    <message>
        <source>Probes are disabled because the machine has no `timeout` command to stop them</source>
        <translation>Les sondes sont désactivées, car la machine n’a pas de commande `timeout` pour les interrompre</translation>
    </message>
    <message>
        <source>The machine sent an unexpected response</source>
        <translation>La machine a envoyé une réponse inattendue</translation>
    </message>
    <message>
        <source>This file is not a recording</source>
        <translation>Ce fichier n’est pas un enregistrement</translation>
    </message>
    <message>
        <source>This recording was made by a newer release</source>
        <translation>Cet enregistrement provient d’une version plus récente</translation>
    </message>
    <message>
        <source>poll a cluster once and show its status</source>
        <translation>interroger un cluster et afficher son état</translation>
    </message>
    <message>
        <source>CLUSTER is the name of a saved cluster or the path of its profile. --watch keeps running and prints one JSON line per change. Exit status: 0 if healthy, 1 otherwise.</source>
        <translation>CLUSTER est le nom d’un cluster enregistré ou le chemin de son profil. --watch surveille en continu et écrit une ligne JSON par changement. Code de sortie&#xa0;: 0 si le cluster est sain, 1 sinon.</translation>
    </message>
    <message>
        <source>expected one CLUSTER, got %1</source>
        <translation>un seul argument CLUSTER attendu, %1 reçus</translation>
    </message>
    <message>
        <source>missing CLUSTER</source>
        <translation>argument CLUSTER manquant</translation>
    </message>
    <message>
        <source>%1: unknown host key %2; connect once in the graphical interface to verify it</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>%1&#xa0;: clé d’hôte %2 inconnue&#xa0;; connectez-vous une fois dans l’interface graphique pour la vérifier</translation>
    </message>
    <message>
        <source>%1: a password is required; use a key or an agent, or save the password in the graphical interface</source>
        <translation>%1&#xa0;: un mot de passe est requis&#xa0;; utilisez une clé ou un agent, ou enregistrez le mot de passe dans l’interface graphique</translation>
    </message>
    <message>
        <source>no cluster named %1</source>
        <translation>aucun cluster nommé %1</translation>
    </message>
    <message>
        <source>no response since %1</source>
        <translation>sans réponse depuis %1</translation>
    </message>
    <message>
        <source>waiting for user input</source>
        <translation>en attente d’une saisie</translation>
    </message>
    <message>
        <source>A quorum disk is configured, but no iSCSI session identifies its server.</source>
        <translation>Un disque de quorum est configuré, mais aucune session iSCSI ne permet d’identifier son serveur.</translation>
    </message>
    <message>
        <source>cluster.conf lists no fence device with an address.</source>
        <translation>cluster.conf n’indique aucun équipement de fencing avec une adresse.</translation>
    </message>
    <message>
        <source>Line %1 of the known hosts file is invalid</source>
        <translation>La ligne %1 du fichier des hôtes connus n’est pas valide</translation>
    </message>
    <message>
        <source>The SSH server refused to run the command</source>
        <translation>Le serveur SSH a refusé de lancer la commande</translation>
    </message>
    <message>
        <source>%1 is reachable, but nothing is listening on port %2 (connection refused)</source>
        <translation>%1 est joignable, mais aucun service n’écoute sur le port %2 (connexion refusée)</translation>
    </message>
    <message>
        <source>No route to %1</source>
        <translation>Aucune route vers %1</translation>
    </message>
    <message>
        <source>No response from %1, port %2</source>
        <translation>Pas de réponse de %1, port %2</translation>
    </message>
    <message>
        <source>The SSH library rejected the connection settings</source>
        <translation>La bibliothèque SSH a refusé les paramètres de connexion</translation>
    </message>
    <message>
        <source>The service on %1, port %2 is not an SSH server</source>
        <translation>Le service sur le port %2 de %1 n’est pas un serveur SSH</translation>
    </message>
    <message>
        <source>The SSH server on %1, port %2 is not responding</source>
        <translation>Le serveur SSH de %1 ne répond pas sur le port %2</translation>
    </message>
    <message>
        <source>%1 closed the connection on port %2 before sending the SSH banner</source>
        <translation>%1 a fermé la connexion sur le port %2 avant d’envoyer la bannière SSH</translation>
    </message>
    <message>
        <source>%1 offers only legacy SSH algorithms. To connect anyway, allow legacy algorithms for this machine</source>
        <translation>%1 ne propose que des algorithmes SSH obsolètes. Pour vous connecter malgré tout, autorisez les algorithmes obsolètes pour cette machine</translation>
    </message>
    <message>
        <source>%1 and Binôme have no SSH algorithm in common</source>
        <translation>%1 et Binôme n’ont aucun algorithme SSH en commun</translation>
    </message>
    <message>
        <source>The login to %1 was cancelled</source>
        <translation>La connexion à %1 a été annulée</translation>
    </message>
    <message>
        <source>The jump host %1 cannot connect to %2, port %3</source>
        <translation>L’hôte de rebond %1 ne peut pas se connecter à %2, port %3</translation>
    </message>
    <message>
        <source>The command timed out after %1</source>
        <translation>La commande a dépassé le délai de %1</translation>
    </message>
    <message>
        <source>%1 has not responded for %2</source>
        <translation>%1 ne répond plus depuis %2</translation>
    </message>
    <message>
        <source>The command output exceeded %1</source>
        <translation>La sortie de la commande a dépassé %1</translation>
    </message>
    <message>
        <source>a line from a guest configuration, prefixed with its file name</source>
        <translation>une ligne d’une configuration de VM, précédée du nom du fichier</translation>
    </message>
    <message>
        <source>Cannot read the guest configuration files on %1</source>
        <translation>Impossible de lire les fichiers de configuration des VM sur %1</translation>
    </message>
    <message>
        <source>%1 detected unrelated data: discarding changes is not enough, and one node needs a full resync</source>
        <translation>%1 a détecté des données sans origine commune&#xa0;: abandonner des écritures ne suffit pas, l’un des nœuds doit être entièrement resynchronisé</translation>
    </message>
    <message>
        <source>split brain: both copies have changed since their last common data generation</source>
        <translation>split-brain&#xa0;: les deux copies ont changé depuis leur dernière génération commune</translation>
    </message>
    <message>
        <source>the copies have no data generation in common</source>
        <translation>les copies n’ont aucune génération de données en commun</translation>
    </message>
    <message>
        <source>StandAlone, cause unknown: split brain, manual disconnect, wrong secret or unrelated data</source>
        <translation>StandAlone, cause inconnue&#xa0;: split-brain, déconnexion manuelle, secret incorrect ou données sans origine commune</translation>
    </message>
    <message>
        <source>the peer is unreachable over the replication link</source>
        <translation>l’autre nœud est injoignable par le lien de réplication</translation>
    </message>
    <message>
        <source>%1 allows dual-primary without DRBD fencing, so both nodes keep writing if the replication link fails. Use fencing resource-and-stonith with a tested fence-peer handler</source>
        <translation>%1 autorise le double primaire sans fencing DRBD&#xa0;: les deux nœuds continuent d’écrire en cas de coupure du lien de réplication. Utilisez fencing resource-and-stonith avec un handler fence-peer testé</translation>
    </message>
    <message>
        <source>%1 allows dual-primary with protocol %2. Only protocol C keeps both copies identical</source>
        <translation>%1 autorise le double primaire avec le protocole %2. Seul le protocole C garde les deux copies identiques</translation>
    </message>
    <message>
        <source>%1 resolves a dual-primary split brain automatically (after-sb-2pri %2). Writes are discarded without confirmation</source>
        <translation>%1 résout automatiquement un split-brain en double primaire (after-sb-2pri %2). Des écritures sont abandonnées sans confirmation</translation>
    </message>
    <message>
        <source>A node that boots alone will wait indefinitely for its DRBD peer on resource %1. Keep an out-of-band console available, such as Serial over LAN</source>
        <translation>Un nœud qui démarre seul attendra indéfiniment l’autre nœud pour la ressource DRBD %1. Prévoyez une console hors bande, par exemple Serial over LAN</translation>
    </message>
    <message>
        <source>%1 is the only resource and guests run on both nodes, so any split-brain recovery loses writes. Use one resource per node</source>
        <translation>%1 est la seule ressource et des VM s’exécutent sur les deux nœuds&#xa0;: toute réparation d’un split-brain entraîne une perte d’écritures. Utilisez une ressource par nœud</translation>
    </message>
    <message>
        <source>protocol A: a write completes once it is sent; the latest writes can be lost if a node fails</source>
        <translation>protocole A&#xa0;: une écriture est validée dès son envoi&#xa0;; les dernières peuvent être perdues en cas de panne d’un nœud</translation>
    </message>
    <message>
        <source>protocol C: a write completes once it is on both disks</source>
        <translation>protocole C&#xa0;: une écriture est validée une fois effectuée sur les deux disques</translation>
    </message>
    <message>
        <source>split brain, no Primary: the nodes stay disconnected</source>
        <translation>split-brain, aucun Primary&#xa0;: les nœuds restent déconnectés</translation>
    </message>
    <message>
        <source>split brain, no Primary: a node without changes syncs from the other; if both have changes, they stay disconnected</source>
        <translation>split-brain, aucun Primary&#xa0;: le nœud dont les données n’ont pas changé se synchronise depuis l’autre&#xa0;; si elles ont changé des deux côtés, les nœuds restent déconnectés</translation>
    </message>
    <message>
        <source>split brain, no Primary: the node with fewer changes discards them automatically</source>
        <translation>split-brain, aucun Primary&#xa0;: le nœud qui a le moins de modifications les abandonne automatiquement</translation>
    </message>
    <message>
        <source>split brain, no Primary: the node that became Primary last discards its changes automatically</source>
        <translation>split-brain, aucun Primary&#xa0;: le dernier nœud passé Primary abandonne automatiquement ses écritures</translation>
    </message>
    <message>
        <source>split brain, no Primary: the node that became Primary first discards its changes automatically</source>
        <translation>split-brain, aucun Primary&#xa0;: le premier nœud passé Primary abandonne automatiquement ses écritures</translation>
    </message>
    <message>
        <source>split brain, one Primary: the nodes stay disconnected</source>
        <translation>split-brain, un Primary&#xa0;: les nœuds restent déconnectés</translation>
    </message>
    <message>
        <source>split brain, one Primary: the Secondary discards its changes if the after-sb-0pri policy also selects it</source>
        <translation>split-brain, un Primary&#xa0;: le Secondary abandonne ses écritures si la politique after-sb-0pri le désigne aussi</translation>
    </message>
    <message>
        <source>split brain, one Primary: the Secondary discards its changes automatically</source>
        <translation>split-brain, un Primary&#xa0;: le Secondary abandonne automatiquement ses écritures</translation>
    </message>
    <message>
        <source>split brain, one Primary: the losing node runs a handler, which usually reboots it</source>
        <translation>split-brain, un Primary&#xa0;: le nœud perdant exécute un handler, qui en général le redémarre</translation>
    </message>
    <message>
        <source>split brain, two Primaries: the nodes stay disconnected</source>
        <translation>split-brain, double primaire&#xa0;: les nœuds restent déconnectés</translation>
    </message>
    <message>
        <source>split brain, two Primaries: the losing node runs a handler, which usually reboots it</source>
        <translation>split-brain, double primaire&#xa0;: le nœud perdant exécute un handler, qui en général le redémarre</translation>
    </message>
    <message>
        <source>no fencing: both nodes keep writing after a link failure</source>
        <translation>pas de fencing&#xa0;: les deux nœuds continuent d’écrire après une panne du lien</translation>
    </message>
    <message>
        <source>on I/O error: the error is passed on to the guest</source>
        <translation>en cas d’erreur d’E/S&#xa0;: l’erreur est transmise à la VM</translation>
    </message>
    <message>
        <source>on I/O error: the local-io-error handler is called</source>
        <translation>en cas d’erreur d’E/S&#xa0;: le handler local-io-error est appelé</translation>
    </message>
    <message>
        <source>at boot the node waits indefinitely for its peer</source>
        <translation>au démarrage, le nœud attend l’autre indéfiniment</translation>
    </message>
    <message>
        <source>split brain, no Primary: %1</source>
        <translation>split-brain, aucun Primary&#xa0;: %1</translation>
    </message>
    <message>
        <source>split brain, one Primary: %1</source>
        <translation>split-brain, un Primary&#xa0;: %1</translation>
    </message>
    <message>
        <source>split brain, two Primaries: %1</source>
        <translation>split-brain, double primaire&#xa0;: %1</translation>
    </message>
    <message>
        <source>on I/O error: %1</source>
        <translation>en cas d’erreur d’E/S&#xa0;: %1</translation>
    </message>
    <message>
        <source>resync rate: %1 per second</source>
        <translation>débit de resynchronisation&#xa0;: %1 par seconde</translation>
    </message>
    <message>
        <source>dynamic resync rate, planned %1 tenths of a second ahead (0: fixed rate)</source>
        <translation>débit de resynchronisation dynamique, calculé sur un horizon de %1 dixièmes de seconde (0&#xa0;: débit fixe)</translation>
    </message>
    <message>
        <source>resync is throttled to %1 per second while guests write</source>
        <translation>resynchronisation limitée à %1 par seconde tant que des VM écrivent</translation>
    </message>
    <message>
        <source>maximum resync rate: %1 per second</source>
        <translation>débit maximal de resynchronisation&#xa0;: %1 par seconde</translation>
    </message>
    <message>
        <source>at boot the node waits %1 s if the cluster was degraded</source>
        <translation>au démarrage, le nœud attend %1 s si le cluster était dégradé</translation>
    </message>
    <message>
        <source>both nodes can be Primary at the same time</source>
        <translation>les deux nœuds peuvent être Primary en même temps</translation>
    </message>
    <message>
        <source>only one node can be Primary</source>
        <translation>un seul nœud peut être Primary</translation>
    </message>
    <message>
        <source>%1 more to sync because of new writes</source>
        <translation>%1 supplémentaires à synchroniser en raison de nouvelles écritures</translation>
    </message>
    <message>
        <source>%1 later than estimated; the rate is now %2</source>
        <translation>%1 de retard sur l’estimation&#xa0;; débit actuel&#xa0;: %2</translation>
    </message>
    <message>
        <source>%1 earlier than estimated; the rate is now %2</source>
        <translation>%1 d’avance sur l’estimation&#xa0;; débit actuel&#xa0;: %2</translation>
    </message>
    <message>
        <source>DRBD reports no reason</source>
        <translation>DRBD n’indique pas de cause</translation>
    </message>
    <message>
        <source>waiting for another resource (resync-after)</source>
        <translation>en attente d’une autre ressource (resync-after)</translation>
    </message>
    <message>
        <source>I/O is suspended</source>
        <translation>les E/S sont suspendues</translation>
    </message>
    <message>
        <source>throttled to c-min-rate while guests write</source>
        <translation>limitée à c-min-rate tant que des VM écrivent</translation>
    </message>
    <message>
        <source>a closing quote on the same line</source>
        <translation>un guillemet fermant sur la même ligne</translation>
    </message>
    <message>
        <source>a resource that is not already defined</source>
        <translation>une ressource qui n’est pas déjà définie</translation>
    </message>
    <message>
        <source>Cannot read the DRBD configuration on %1</source>
        <translation>Impossible de lire la configuration de DRBD sur %1</translation>
    </message>
    <message>
        <source>drbdadm cannot read the generation identifiers on %1</source>
        <translation>drbdadm ne peut pas lire les identifiants de génération sur %1</translation>
    </message>
    <message>
        <source>Cannot record the history: %1</source>
        <translation>Impossible d’enregistrer l’historique&#xa0;: %1</translation>
    </message>
    <message>
        <source>The history was written by a newer release</source>
        <translation>L’historique a été créé par une version plus récente de Binôme</translation>
    </message>
    <message>
        <source>split brain: %1 rejected the peer because the copies have diverged</source>
        <translation>split-brain&#xa0;: %1 a refusé la connexion, car les copies ont divergé</translation>
    </message>
    <message>
        <source>no running process was found on the reachable nodes</source>
        <translation>aucun processus détecté sur les nœuds joignables</translation>
    </message>
    <message numerus="yes">
        <source>%n guest(s) not running</source>
        <translation>
            <numerusform>%n VM à l’arrêt</numerusform>
            <numerusform>%n VM à l’arrêt</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>State of %n guest(s) unknown</source>
        <translation>
            <numerusform>État inconnu pour %n VM</numerusform>
            <numerusform>État inconnu pour %n VM</numerusform>
        </translation>
    </message>
    <message>
        <source>not replicating, %1 is unreachable</source>
        <translation>réplication arrêtée, %1 est injoignable</translation>
    </message>
    <message>
        <source>split brain: %1 changed on %2, and %3 is unreachable</source>
        <translation>split-brain&#xa0;: %1 modifiés sur %2, et %3 est injoignable</translation>
    </message>
    <message>
        <source>Another action is running on this cluster: %1</source>
        <translation>Une autre action est en cours sur ce cluster&#xa0;:&#xa0;%1</translation>
    </message>
    <message>
        <source>%1 is not connected. No command was sent</source>
        <translation>%1 n’est pas connecté. Aucune commande n’a été envoyée</translation>
    </message>
    <message>
        <source>This step timed out</source>
        <translation>Délai dépassé pour cette étape</translation>
    </message>
    <message>
        <source>The confirmation text does not match “%1”</source>
        <translation>Le texte de confirmation ne correspond pas à «&#xa0;%1&#xa0;»</translation>
    </message>
    <message>
        <source>A reason is required</source>
        <translation>Un motif est obligatoire</translation>
    </message>
    <message>
        <source>The cluster state could not be refreshed. No command was sent</source>
        <translation>L’état du cluster n’a pas pu être actualisé. Aucune commande n’a été envoyée</translation>
    </message>
    <message>
        <source>The cluster has changed since the plan was shown. No command was sent</source>
        <translation>L’état du cluster a changé depuis l’affichage du plan. Aucune commande n’a été envoyée</translation>
    </message>
    <message>
        <source>The plan is blocked. No command was sent</source>
        <translation>Le plan est bloqué. Aucune commande n’a été envoyée</translation>
    </message>
    <message>
        <source>The machines could not be polled after the action</source>
        <translation>Les machines n’ont pas pu être interrogées après l’action</translation>
    </message>
    <message>
        <source>config_version cannot exceed %1</source>
        <translation>config_version ne peut pas dépasser %1</translation>
    </message>
    <message>
        <source>%1 is not in the quorate partition. The node will receive the new file when it rejoins</source>
        <translation>%1 n’est pas dans la partition qui a le quorum. Il recevra le nouveau fichier à sa réintégration</translation>
    </message>
    <message>
        <source>No node is known to have quorum, so /etc/pve is read-only. Restore quorum first. If the file itself prevents cman from running, use the rescue procedure</source>
        <translation>Aucun nœud ne signale de quorum&#xa0;: /etc/pve est en lecture seule. Rétablissez d’abord le quorum. Si le fichier lui-même empêche cman de fonctionner, utilisez la procédure de secours</translation>
    </message>
    <message>
        <source>The currently committed cluster.conf is unknown</source>
        <translation>La version validée de cluster.conf est inconnue</translation>
    </message>
    <message>
        <source>Someone else has modified cluster.conf on %1 since you opened it</source>
        <translation>Un autre utilisateur a modifié cluster.conf sur %1 depuis que vous l’avez ouvert</translation>
    </message>
    <message>
        <source>The file exceeds the pmxcfs limit of %1</source>
        <translation>Le fichier dépasse la limite de pmxcfs (%1)</translation>
    </message>
    <message>
        <source>The file is for cluster %1, but this is cluster %2. A running cluster cannot be renamed</source>
        <translation>Le fichier concerne le cluster %1, et non %2. Un cluster en service ne peut pas être renommé</translation>
    </message>
    <message>
        <source>Check that the files on %1 are unchanged</source>
        <translation>Vérifier que les fichiers de %1 n’ont pas changé</translation>
    </message>
    <message>
        <source>%1 on %2 has been modified by someone else since it was opened. Nothing was written</source>
        <translation>Un autre utilisateur a modifié %1 sur %2 depuis que vous l’avez ouvert. Rien n’a été écrit</translation>
    </message>
    <message>
        <source>%1 on %2 does not match the data written</source>
        <translation>%1 sur %2 ne correspond pas aux données écrites</translation>
    </message>
    <message>
        <source>Write version %1 to cluster.conf.new</source>
        <translation>Écrire la version %1 dans cluster.conf.new</translation>
    </message>
    <message>
        <source>%1 rejected the file: %2</source>
        <translation>%1 a rejeté le fichier&#xa0;: %2</translation>
    </message>
    <message>
        <source>Validate the file on %1</source>
        <translation>Valider le fichier sur %1</translation>
    </message>
    <message>
        <source>%1 on %2 was replaced in the meantime</source>
        <translation>%1 sur %2 a été remplacé entre-temps</translation>
    </message>
    <message>
        <source>%1 on %2 does not match the new file</source>
        <translation>%1 sur %2 ne correspond pas au nouveau fichier</translation>
    </message>
    <message>
        <source>%1 is still using configuration version %2. Check its syslog for the cause, then run “cman_tool version -r” on that node</source>
        <translation>%1 utilise encore la version %2 de la configuration. Cherchez la cause dans son syslog, puis lancez «&#xa0;cman_tool version -r&#xa0;» sur ce nœud</translation>
    </message>
    <message>
        <source>Check that %1 has received and loaded version %2</source>
        <translation>Vérifier que %1 a reçu et chargé la version %2</translation>
    </message>
    <message>
        <source>pmxcfs did not update %1 on %2. Check the syslog on that node</source>
        <translation>pmxcfs n’a pas mis à jour %1 sur %2. Consultez le syslog de ce nœud</translation>
    </message>
    <message>
        <source>Not confirmed: the command was sent, but the expected result was not observed.</source>
        <translation>Non confirmé&#xa0;: la commande a été envoyée, mais le résultat attendu n’a pas été constaté.</translation>
    </message>
    <message>
        <source>Result unknown.</source>
        <translation>Résultat inconnu.</translation>
    </message>
    <message>
        <source>Reason for this action:</source>
        <translation>Motif de l’action&#xa0;:</translation>
    </message>
    <message>
        <source>Type %1 to confirm:</source>
        <translation>Saisissez %1 pour confirmer&#xa0;:</translation>
    </message>
    <message>
        <source>Type “%1” to confirm:</source>
        <translation>Saisissez «&#xa0;%1&#xa0;» pour confirmer&#xa0;:</translation>
    </message>
    <message>
        <source>--reason TEXT is required for the audit log</source>
        <translation>--reason TEXTE est obligatoire pour le journal d’audit</translation>
    </message>
    <message>
        <source>affects: %1</source>
        <translation>concerne&#xa0;: %1</translation>
    </message>
    <message>
        <source>point of no return</source>
        <translation>point de non-retour</translation>
    </message>
    <message>
        <source>expected CLUSTER and FILE</source>
        <translation>arguments attendus&#xa0;: CLUSTER et FILE</translation>
    </message>
    <message>
        <source>missing or unknown conf subcommand</source>
        <translation>sous-commande de conf manquante ou inconnue</translation>
    </message>
    <message>
        <source>Binôme exited during this action (detected at startup). Check the state of the cluster</source>
        <translation>Binôme s’est arrêté pendant cette action (détecté au démarrage). Vérifiez l’état du cluster</translation>
    </message>
    <message>
        <source>Not allowed in read-only mode</source>
        <translation>Action interdite en lecture seule</translation>
    </message>
    <message>
        <source>This action requires the administrator role</source>
        <translation>Cette action nécessite le rôle administrateur</translation>
    </message>
    <message>
        <source>%1 has been running an action on this cluster since %2 (reported by %3). No command was sent</source>
        <translation>%1 exécute une action sur ce cluster depuis %2 (d’après %3). Aucune commande n’a été envoyée</translation>
    </message>
    <message>
        <source>Another Binôme instance is running an action on this cluster (process %1 on %2). No command was sent</source>
        <translation>Une autre instance de Binôme exécute une action sur ce cluster (processus %1 sur %2). Aucune commande n’a été envoyée</translation>
    </message>
    <message>
        <source>Cannot write the audit log: %1</source>
        <translation>Impossible d’écrire le journal d’audit&#xa0;: %1</translation>
    </message>
    <message>
        <source>The audit log was written by a newer release</source>
        <translation>Le journal d’audit a été créé par une version plus récente de Binôme</translation>
    </message>
    <message>
        <source>Line %1 of the audit log is missing</source>
        <translation>La ligne %1 du journal d’audit est manquante</translation>
    </message>
    <message>
        <source>Line %1 of the audit log was modified</source>
        <translation>La ligne %1 du journal d’audit a été modifiée</translation>
    </message>
    <message>
        <source>the daemons cannot read this file; if it is already active, cman will fail at its next start</source>
        <translation>les démons ne peuvent pas lire ce fichier&#xa0;; s’il est déjà actif, le prochain démarrage de cman échouera</translation>
    </message>
    <message>
        <source>fence device “%1” is not defined</source>
        <translation>l’équipement de fencing «&#xa0;%1&#xa0;» n’est pas défini</translation>
    </message>
    <message>
        <source>the method always fails</source>
        <translation>la méthode échoue systématiquement</translation>
    </message>
    <message>
        <source>%1 cannot be fenced: no method uses a defined device</source>
        <translation>le fencing de %1 est impossible&#xa0;: aucune méthode n’utilise un équipement défini</translation>
    </message>
    <message>
        <source>if this node fails, fenced retries indefinitely, and no guest fails over until you run fence_ack_manual</source>
        <translation>si ce nœud tombe en panne, fenced réessaie indéfiniment, et aucune VM ne bascule avant l’exécution de fence_ack_manual</translation>
    </message>
    <message>
        <source>%1 has no fallback fence method: it depends on %2</source>
        <translation>%1 n’a pas de méthode de fencing de secours et dépend uniquement de %2</translation>
    </message>
    <message>
        <source>if the server loses power, so does its BMC: fencing fails and the guests stay down; add a switched PDU as a second method</source>
        <translation>une coupure d’alimentation du serveur éteint aussi sa carte IPMI&#xa0;: le fencing échoue et les VM restent arrêtées&#xa0;; ajoutez un PDU commandé comme seconde méthode</translation>
    </message>
    <message>
        <source>fence_manual does not fence the node</source>
        <translation>fence_manual n’effectue aucun fencing</translation>
    </message>
    <message>
        <source>it waits for manual confirmation, and was removed in cluster 3</source>
        <translation>cet agent attend une confirmation manuelle et a été supprimé dans cluster 3</translation>
    </message>
    <message>
        <source>guests can start on the other node while the fenced node is still writing; “onoff” verifies that the node is off</source>
        <translation>les VM peuvent démarrer sur l’autre nœud alors que le nœud visé écrit encore&#xa0;; «&#xa0;onoff&#xa0;» vérifie qu’il est éteint</translation>
    </message>
    <message>
        <source>protect %1 with a 15 s fence delay</source>
        <translation>protéger %1 par un délai de fencing de 15 s</translation>
    </message>
    <message>
        <source>%1 and %2 have the same fence delay, or none</source>
        <translation>%1 et %2 ont le même délai de fencing, ou n’en ont aucun</translation>
    </message>
    <message>
        <source>if only the cluster network fails, the nodes may power each other off at the same time (fence race)</source>
        <translation>si seul le réseau du cluster tombe en panne, les nœuds peuvent s’éteindre mutuellement au même instant (fencing mutuel)</translation>
    </message>
    <message>
        <source>after a network split, the node running the guests is the one that gets fenced</source>
        <translation>après une coupure réseau, le fencing vise le nœud qui héberge les VM</translation>
    </message>
    <message>
        <source>a BMC controls a single server, so the wrong node could be powered off</source>
        <translation>une carte IPMI ne commande qu’un serveur&#xa0;: le mauvais nœud pourrait être éteint</translation>
    </message>
    <message>
        <source>“%1” uses IPMI 1.5: lanplus is not set</source>
        <translation>«&#xa0;%1&#xa0;» utilise IPMI 1.5&#xa0;: lanplus n’est pas activé</translation>
    </message>
    <message>
        <source>the password is sent with little protection, and many BMCs no longer support IPMI 1.5</source>
        <translation>le mot de passe est transmis avec une protection faible, et de nombreuses cartes IPMI ne prennent plus en charge IPMI 1.5</translation>
    </message>
    <message>
        <source>fenced looks up methods by name, so the second would use the devices of the first</source>
        <translation>fenced cherche les méthodes par leur nom&#xa0;: la seconde utiliserait les équipements de la première</translation>
    </message>
    <message>
        <source>fenced uses only the first %1 methods</source>
        <translation>fenced n’utilise que les %1 premières méthodes</translation>
    </message>
    <message>
        <source>fenced uses only the first %1 devices of a method</source>
        <translation>fenced n’utilise que les %1 premiers équipements d’une méthode</translation>
    </message>
    <message>
        <source>this method has an “on” action without a preceding “off” action</source>
        <translation>cette méthode contient une action «&#xa0;on&#xa0;» sans action «&#xa0;off&#xa0;» préalable</translation>
    </message>
    <message>
        <source>the method would report success without powering off the node</source>
        <translation>la méthode signalerait un succès sans éteindre le nœud</translation>
    </message>
    <message>
        <source>the two power supplies are cycled one after the other</source>
        <translation>les deux alimentations sont éteintes et rallumées l’une après l’autre</translation>
    </message>
    <message>
        <source>the server stays powered; use a single method that turns all outlets off, then back on</source>
        <translation>le serveur n’est jamais mis hors tension&#xa0;: coupez toutes les prises, puis rallumez-les toutes, dans une même méthode</translation>
    </message>
    <message>
        <source>“%1” has no effect here: the fence device overrides it</source>
        <translation>«&#xa0;%1&#xa0;» est sans effet ici&#xa0;: la valeur de l’équipement de fencing l’emporte</translation>
    </message>
    <message>
        <source>the agent receives both values and uses the last one, from &lt;fencedevice&gt;</source>
        <translation>l’agent reçoit les deux valeurs et utilise la dernière, celle de &lt;fencedevice&gt;</translation>
    </message>
    <message>
        <source>clean_start skips fencing of nodes that are missing at startup</source>
        <translation>clean_start désactive le fencing des nœuds absents au démarrage</translation>
    </message>
    <message>
        <source>a missing node may still be running its guests, so two instances would write to the same disks</source>
        <translation>un nœud absent exécute peut-être encore ses VM&#xa0;: deux instances écriraient sur les mêmes disques</translation>
    </message>
    <message>
        <source>post_fail_delay adds %1 s to every failover</source>
        <translation>post_fail_delay allonge chaque bascule de %1&#xa0;s</translation>
    </message>
    <message>
        <source>at startup, a node waits %1 s for its peer before fencing it</source>
        <translation>au démarrage, un nœud attend %1 s avant de lancer le fencing de l’autre</translation>
    </message>
    <message>
        <source>the second node joined %1 s after the first</source>
        <translation>le second nœud a rejoint le cluster %1 s après le premier</translation>
    </message>
    <message>
        <source>boot times often differ by more than this delay, so the node that boots first fences the other</source>
        <translation>l’écart entre les temps de démarrage dépasse souvent ce délai&#xa0;: le premier nœud démarré lance alors le fencing de l’autre</translation>
    </message>
    <message>
        <source>the file size is %1, above the safe pmxcfs limit of %2</source>
        <translation>la taille du fichier (%1) dépasse la limite sûre de pmxcfs (%2)</translation>
    </message>
    <message>
        <source>/etc/pve may truncate or reject it</source>
        <translation>/etc/pve peut le tronquer ou le refuser</translation>
    </message>
    <message>
        <source>the file is encoded in ISO 8859-1</source>
        <translation>le fichier est encodé en ISO 8859-1</translation>
    </message>
    <message>
        <source>Proxmox VE reads it and writes it back as UTF-8</source>
        <translation>Proxmox VE le lit et le réécrit en UTF-8</translation>
    </message>
    <message>
        <source>some programs that read cluster.conf may not support it</source>
        <translation>certains programmes qui lisent cluster.conf peuvent ne pas la prendre en charge</translation>
    </message>
    <message>
        <source>the file has Windows line endings (CR LF)</source>
        <translation>le fichier a des fins de ligne Windows (CR LF)</translation>
    </message>
    <message>
        <source>the line endings are preserved; XML parsers accept them</source>
        <translation>les fins de ligne sont conservées&#xa0;; les analyseurs XML les acceptent</translation>
    </message>
    <message>
        <source>cluster.conf does not need a DOCTYPE; Binôme ignores external DTDs, but other programs may download them</source>
        <translation>cluster.conf n’a pas besoin de DOCTYPE&#xa0;; Binôme ignore les DTD externes, mais d’autres programmes peuvent les télécharger</translation>
    </message>
    <message>
        <source>comments are lost when the Proxmox VE web interface modifies this file</source>
        <translation>les commentaires sont perdus dès que l’interface web de Proxmox VE modifie ce fichier</translation>
    </message>
    <message>
        <source>the value of “%1” contains “&amp;” or “&lt;”</source>
        <translation>la valeur de «&#xa0;%1&#xa0;» contient «&#xa0;&amp;&#xa0;» ou «&#xa0;&lt;&#xa0;»</translation>
    </message>
    <message>
        <source>the Proxmox VE web interface writes it back unescaped, which corrupts the file</source>
        <translation>l’interface web de Proxmox VE la réécrit sans échappement, ce qui corrompt le fichier</translation>
    </message>
    <message>
        <source>the Proxmox VE web interface removes the attribute “%1”</source>
        <translation>l’interface web de Proxmox VE supprime l’attribut «&#xa0;%1&#xa0;»</translation>
    </message>
    <message>
        <source>“%1” is stored in plain text</source>
        <translation>«&#xa0;%1&#xa0;» est stocké en clair</translation>
    </message>
    <message>
        <source>it is masked in diffs and exports; use passwd_script to keep it out of the file</source>
        <translation>il est masqué dans les comparaisons et les exports&#xa0;; utilisez passwd_script pour le retirer du fichier</translation>
    </message>
    <message>
        <source>transport is not allowed in &lt;totem&gt;</source>
        <translation>transport n’est pas autorisé dans &lt;totem&gt;</translation>
    </message>
    <message>
        <source>cman will not start; this attribute belongs in &lt;cman&gt;</source>
        <translation>cman ne démarrera pas&#xa0;; cet attribut doit figurer dans &lt;cman&gt;</translation>
    </message>
    <message>
        <source>corosync supports at most two rings</source>
        <translation>corosync gère deux anneaux au plus</translation>
    </message>
    <message>
        <source>cman does not start with this setting</source>
        <translation>cman ne démarre pas avec ce paramètre</translation>
    </message>
    <message>
        <source>broadcast cannot be used with the transport %1</source>
        <translation>broadcast est incompatible avec le transport %1</translation>
    </message>
    <message>
        <source>ttl must be from 0 to 255, not %1</source>
        <translation>ttl doit être compris entre 0 et 255 (valeur actuelle&#xa0;: %1)</translation>
    </message>
    <message>
        <source>a NIC that drops packets while its link is up can cause inconsistent membership; active-backup avoids this</source>
        <translation>une carte réseau qui perd des paquets alors que son lien est actif peut fausser la liste des membres&#xa0;; le mode active-backup évite ce problème</translation>
    </message>
    <message>
        <source>duplicate node name %1 (also in line %2)</source>
        <translation>nom de nœud %1 en double (voir ligne %2)</translation>
    </message>
    <message>
        <source>it is undefined which entry the daemons use</source>
        <translation>l’entrée utilisée par les démons est indéterminée</translation>
    </message>
    <message>
        <source>%1 is a loopback name or address</source>
        <translation>%1 est un nom ou une adresse de loopback</translation>
    </message>
    <message>
        <source>cman does not start if the node name resolves to a loopback address</source>
        <translation>cman ne démarre pas si le nom du nœud est résolu en une adresse de loopback</translation>
    </message>
    <message>
        <source>the second node to join is rejected</source>
        <translation>le second nœud à rejoindre le cluster est refusé</translation>
    </message>
    <message numerus="yes">
        <source>node IDs are not consecutive: the highest is %1 for %n node(s)</source>
        <translation>
            <numerusform>les ID de nœud ne sont pas consécutifs&#xa0;: le plus grand est %1 pour %n nœud</numerusform>
            <numerusform>les ID de nœud ne sont pas consécutifs&#xa0;: le plus grand est %1 pour %n nœuds</numerusform>
        </translation>
    </message>
    <message>
        <source>this is allowed</source>
        <translation>cette configuration est autorisée</translation>
    </message>
    <message>
        <source>nodeid %1 exceeds the quorum disk limit of %2</source>
        <translation>le nodeid %1 dépasse la limite du disque de quorum (%2)</translation>
    </message>
    <message>
        <source>the cluster has no nodes</source>
        <translation>le cluster n’a aucun nœud</translation>
    </message>
    <message>
        <source>cman cannot start without at least one node entry</source>
        <translation>cman ne peut pas démarrer si aucun nœud n’est déclaré</translation>
    </message>
    <message>
        <source>both label and device are set; only label is used</source>
        <translation>label et device sont tous deux définis&#xa0;; seul label est utilisé</translation>
    </message>
    <message>
        <source>%1 may refer to another disk after a reboot; use a label instead</source>
        <translation>%1 peut désigner un autre disque après un redémarrage&#xa0;; utilisez plutôt un label</translation>
    </message>
    <message>
        <source>the quorum disk is on %1, a replicated device</source>
        <translation>le disque de quorum est sur %1, un périphérique répliqué</translation>
    </message>
    <message>
        <source>after a network split, each node uses its own copy, so both have quorum</source>
        <translation>après une coupure réseau, chaque nœud utilise sa propre copie, et les deux ont le quorum</translation>
    </message>
    <message>
        <source>status_file is intended for debugging</source>
        <translation>status_file est destiné au débogage</translation>
    </message>
    <message>
        <source>qdiskd writes it at every interval, so a full or slow disk delays qdiskd</source>
        <translation>qdiskd l’écrit à chaque intervalle&#xa0;: un disque plein ou lent retarde donc qdiskd</translation>
    </message>
    <message>
        <source>reboot is off: a node whose score is too low keeps running without quorum instead of rebooting</source>
        <translation>reboot est désactivé&#xa0;: un nœud au score trop bas reste en marche sans quorum au lieu de redémarrer</translation>
    </message>
    <message>
        <source>allow_kill is off: a node that stops writing to the disk is not evicted while it remains a totem member</source>
        <translation>allow_kill est désactivé&#xa0;: un nœud qui n’écrit plus sur le disque n’est pas exclu tant qu’il reste membre pour totem</translation>
    </message>
    <message>
        <source>master_wins cannot be used with heuristics</source>
        <translation>master_wins est incompatible avec les heuristiques</translation>
    </message>
    <message>
        <source>master_wins requires exactly two nodes</source>
        <translation>master_wins exige exactement deux nœuds</translation>
    </message>
    <message>
        <source>qdiskd disables it, so a network split may cause a fence race</source>
        <translation>qdiskd le désactive&#xa0;: une coupure réseau peut provoquer un fencing mutuel</translation>
    </message>
    <message>
        <source>both keep quorum and fence each other; with master_wins, only the qdiskd master keeps quorum</source>
        <translation>les deux nœuds gardent le quorum, d’où un fencing mutuel&#xa0;; avec master_wins, seul le maître qdiskd garde le quorum</translation>
    </message>
    <message>
        <source>this ping has no timeout</source>
        <translation>cette commande ping n’a pas de délai d’expiration</translation>
    </message>
    <message>
        <source>without -w 1, it waits longer than the interval if there is no reply</source>
        <translation>sans -w 1, il attend plus longtemps que l’intervalle en l’absence de réponse</translation>
    </message>
    <message>
        <source>this heuristic times out after %1 s, later than the quorum disk (%2 s)</source>
        <translation>cette heuristique expire après %1 s, plus tard que le disque de quorum (%2 s)</translation>
    </message>
    <message>
        <source>a node would be declared dead before it detects that its heuristic failed</source>
        <translation>un nœud serait déclaré en panne avant de détecter l’échec de son heuristique</translation>
    </message>
    <message>
        <source>qdiskd supports at most %1 heuristics</source>
        <translation>qdiskd accepte %1 heuristiques au plus</translation>
    </message>
    <message>
        <source>min_score %1 cannot be reached: the heuristic scores total %2</source>
        <translation>min_score %1 ne peut pas être atteint&#xa0;: le total des scores des heuristiques est de %2</translation>
    </message>
    <message>
        <source>a quorum disk supports at most %1 nodes</source>
        <translation>un disque de quorum gère %1 nœuds au plus</translation>
    </message>
    <message>
        <source>the votes of the quorum disk must be set explicitly, because not all nodes have 1 vote</source>
        <translation>les votes du disque de quorum doivent être définis explicitement, car certains nœuds n’ont pas exactement 1 vote</translation>
    </message>
    <message>
        <source>a label is limited to %1 bytes</source>
        <translation>un label est limité à %1 octets</translation>
    </message>
    <message>
        <source>the token timeout of %1 ms is too short for a quorum disk, which requires %2 ms</source>
        <translation>le délai du token (%1 ms) est trop court pour un disque de quorum, qui exige %2 ms</translation>
    </message>
    <message>
        <source>the token timeout of %1 ms does not exceed twice interval × tko (%2 ms)</source>
        <translation>le délai du token (%1 ms) ne dépasse pas deux fois interval × tko (%2 ms)</translation>
    </message>
    <message>
        <source>qdiskd accepts this value, but it leaves little margin for a slow disk; Red Hat recommends a longer timeout</source>
        <translation>qdiskd accepte cette valeur, mais la marge est faible pour un disque lent&#xa0;; Red Hat recommande un délai plus long</translation>
    </message>
    <message>
        <source>if it is not set, cman uses the token timeout</source>
        <translation>s’il n’est pas défini, cman utilise le délai du token</translation>
    </message>
    <message>
        <source>a node is declared dead after %1 missed intervals: qdiskd warns below 4</source>
        <translation>un nœud est déclaré en panne après %1 intervalles manqués&#xa0;: qdiskd émet un avertissement en dessous de 4</translation>
    </message>
    <message>
        <source>“%1” is not a valid guest ID</source>
        <translation>«&#xa0;%1&#xa0;» n’est pas un identifiant de VM valide</translation>
    </message>
    <message>
        <source>guest %1 has two HA entries, the first in line %2</source>
        <translation>la VM %1 est déclarée deux fois en HA, la première à la ligne %2</translation>
    </message>
    <message>
        <source>rgmanager ignores one of the two</source>
        <translation>rgmanager ignore l’une des deux entrées</translation>
    </message>
    <message>
        <source>failover domain “%1” is not defined</source>
        <translation>le domaine de bascule «&#xa0;%1&#xa0;» n’est pas défini</translation>
    </message>
    <message>
        <source>the service can run on any node, with no preference</source>
        <translation>le service peut s’exécuter sur n’importe quel nœud, sans préférence</translation>
    </message>
    <message>
        <source>failover domain “%1” lists %2, which is not a cluster node</source>
        <translation>le domaine de bascule «&#xa0;%1&#xa0;» contient %2, qui n’est pas un nœud du cluster</translation>
    </message>
    <message>
        <source>priority “%1” is treated as 0: the valid range is 1 to 100</source>
        <translation>la priorité «&#xa0;%1&#xa0;» est traitée comme 0&#xa0;: les valeurs valides vont de 1 à 100</translation>
    </message>
    <message>
        <source>the effective node order differs from the configured order</source>
        <translation>l’ordre effectif des nœuds diffère de l’ordre configuré</translation>
    </message>
    <message>
        <source>duplicate failover domain name “%1”</source>
        <translation>nom de domaine de bascule «&#xa0;%1&#xa0;» en double</translation>
    </message>
    <message>
        <source>duplicate service name %1</source>
        <translation>nom de service %1 en double</translation>
    </message>
    <message>
        <source>config_version %1 exceeds the maximum of %2</source>
        <translation>config_version %1 dépasse le maximum de %2</translation>
    </message>
    <message>
        <source>config_version must be a positive integer, not “%1”</source>
        <translation>config_version doit être un entier positif, et non «&#xa0;%1&#xa0;»</translation>
    </message>
    <message>
        <source>cman and pmxcfs store it in 32 bits; an invalid value is read as 0 and the file is silently ignored</source>
        <translation>cman et pmxcfs le stockent sur 32 bits&#xa0;; une valeur non valide est lue comme 0 et le fichier est ignoré sans avertissement</translation>
    </message>
    <message>
        <source>cman keeps the old version, even though the activation reports OK</source>
        <translation>cman conserve l’ancienne version, bien que l’activation renvoie OK</translation>
    </message>
    <message>
        <source>the cluster name “%1” is longer than %2 characters</source>
        <translation>le nom du cluster «&#xa0;%1&#xa0;» dépasse %2 caractères</translation>
    </message>
    <message>
        <source>the file differs on the other node</source>
        <translation>le fichier est différent sur l’autre nœud</translation>
    </message>
    <message>
        <source>cman reads the local copy on each node, so the configurations would differ after the next start</source>
        <translation>cman lit la copie locale de chaque nœud&#xa0;: les configurations différeraient au prochain démarrage</translation>
    </message>
    <message numerus="yes">
        <source>two_node requires exactly two nodes, but the cluster has %n node(s)</source>
        <translation>
            <numerusform>two_node exige exactement deux nœuds, mais le cluster a %n nœud</numerusform>
            <numerusform>two_node exige exactement deux nœuds, mais le cluster a %n nœuds</numerusform>
        </translation>
    </message>
    <message>
        <source>two_node requires 1 vote per node, but %1 has %2</source>
        <translation>two_node exige 1 vote par nœud, mais %1 en a %2</translation>
    </message>
    <message>
        <source>two_node cannot be used with a quorum disk</source>
        <translation>two_node est incompatible avec un disque de quorum</translation>
    </message>
    <message>
        <source>with two_node, one vote is enough, so the disk has no effect and both nodes keep running after a network split</source>
        <translation>avec two_node, un seul vote suffit&#xa0;: le disque est sans effet et les deux nœuds restent actifs après une coupure réseau</translation>
    </message>
    <message>
        <source>expected_votes is %1, but the nodes have %2 votes in total</source>
        <translation>expected_votes vaut %1, mais les nœuds totalisent %2 votes</translation>
    </message>
    <message>
        <source>a subset of the nodes may gain quorum before the others have joined</source>
        <translation>une partie des nœuds peut obtenir le quorum avant l’arrivée des autres</translation>
    </message>
    <message>
        <source>expected votes exceed the total votes</source>
        <translation>le nombre de votes attendus dépasse le total des votes</translation>
    </message>
    <message>
        <source>with this quorum disk, expected_votes must be %1: %2 for the nodes and %3 for the disk</source>
        <translation>avec ce disque de quorum, expected_votes doit valoir %1&#xa0;: %2 pour les nœuds et %3 pour le disque</translation>
    </message>
    <message>
        <source>if it is not set, only node votes are counted</source>
        <translation>s’il n’est pas défini, seuls les votes des nœuds sont comptés</translation>
    </message>
    <message>
        <source>quorum is calculated from this value</source>
        <translation>le quorum est calculé à partir de cette valeur</translation>
    </message>
    <message>
        <source>with two nodes, the quorum disk must have 1 vote, not %1</source>
        <translation>à deux nœuds, le disque de quorum doit avoir 1 vote, et non %1</translation>
    </message>
    <message>
        <source>one node could have quorum with neither its peer nor the disk, or losing the disk could leave both nodes without quorum</source>
        <translation>un nœud pourrait avoir le quorum sans l’autre nœud ni le disque, ou la perte du disque pourrait priver les deux nœuds du quorum</translation>
    </message>
    <message>
        <source>without a vote, the disk has no effect</source>
        <translation>sans vote, le disque est sans effet</translation>
    </message>
    <message>
        <source>with a quorum disk, each of the two nodes must have 1 vote, but %1 has %2</source>
        <translation>avec un disque de quorum, chacun des deux nœuds doit avoir 1 vote, mais %1 en a %2</translation>
    </message>
    <message>
        <source>two nodes without two_node or a quorum disk: if either fails, the other stops</source>
        <translation>deux nœuds sans two_node ni disque de quorum&#xa0;: si l’un tombe en panne, l’autre s’arrête</translation>
    </message>
    <message>
        <source>rgmanager stops all services when quorum is lost</source>
        <translation>rgmanager arrête tous ses services quand le quorum est perdu</translation>
    </message>
    <message>
        <source>%1: %2 removed (was %3)</source>
        <translation>%1&#xa0;: %2 supprimé (ancienne valeur&#xa0;: %3)</translation>
    </message>
    <message>
        <source>%1: fencing order changed</source>
        <translation>%1&#xa0;: l’ordre du fencing a changé</translation>
    </message>
    <message>
        <source>takes effect immediately</source>
        <translation>prend effet immédiatement</translation>
    </message>
    <message>
        <source>unknown element “&lt;%1&gt;” in “&lt;%2&gt;”</source>
        <translation>élément «&#xa0;&lt;%1&gt;&#xa0;» inconnu dans «&#xa0;&lt;%2&gt;&#xa0;»</translation>
    </message>
    <message>
        <source>“&lt;%1&gt;” requires the attribute “%2”</source>
        <translation>«&#xa0;&lt;%1&gt;&#xa0;» exige l’attribut «&#xa0;%2&#xa0;»</translation>
    </message>
    <message>
        <source>qdiskd supports this attribute, but the schema on the nodes does not, so the activation will fail</source>
        <translation>qdiskd prend en charge cet attribut, mais le schéma des nœuds le refuse&#xa0;: l’activation échouera</translation>
    </message>
    <message>
        <source>no Proxmox VE 3 fence agent accepts this attribute; a custom agent adds its own attributes to the schema of the node where it is installed</source>
        <translation>aucun agent de fencing de Proxmox VE 3 n’accepte cet attribut&#xa0;; un agent personnalisé ajoute ses propres attributs au schéma du nœud où il est installé</translation>
    </message>
    <message>
        <source>“%1” is not a valid fence device name</source>
        <translation>«&#xa0;%1&#xa0;» n’est pas un nom d’équipement de fencing valide</translation>
    </message>
    <message>
        <source>it must begin with a letter and contain only letters, digits, “.”, “-” and “_”</source>
        <translation>il doit commencer par une lettre et ne contenir que des lettres, des chiffres, «&#xa0;.&#xa0;», «&#xa0;-&#xa0;» et «&#xa0;_&#xa0;»</translation>
    </message>
    <message>
        <source>duplicate fence device name “%1” (also in line %2)</source>
        <translation>nom d’équipement de fencing «&#xa0;%1&#xa0;» en double (voir ligne %2)</translation>
    </message>
    <message>
        <source>“&lt;%1&gt;” is allowed only once here</source>
        <translation>«&#xa0;&lt;%1&gt;&#xa0;» ne peut figurer ici qu’une fois</translation>
    </message>
    <message>
        <source>“&lt;%1&gt;” must contain “&lt;%2&gt;”</source>
        <translation>«&#xa0;&lt;%1&gt;&#xa0;» doit contenir «&#xa0;&lt;%2&gt;&#xa0;»</translation>
    </message>
    <message>
        <source>“&lt;%1&gt;” cannot contain text</source>
        <translation>«&#xa0;&lt;%1&gt;&#xa0;» ne peut pas contenir de texte</translation>
    </message>
    <message>
        <source>Reports each problem in a cluster.conf with its location and cause. RUNNING is the active file: the new version number must be higher, and each change is listed with when it takes effect. Exit status 1 means that an error was found.</source>
        <translation>Signale chaque problème d’un cluster.conf, avec son emplacement et sa cause. RUNNING est le fichier en service&#xa0;: le nouveau numéro de version doit être supérieur, et chaque changement est listé avec le moment où il prend effet. Le code de sortie 1 signale une erreur.</translation>
    </message>
    <message>
        <source>The configurations are equivalent.</source>
        <translation>Les configurations sont équivalentes.</translation>
    </message>
    <message>
        <source>missing FILE</source>
        <translation>argument FILE manquant</translation>
    </message>
    <message>
        <source>The audit log was damaged. It was renamed to %1 and a new one was started. Nothing was sent</source>
        <translation>Le journal d’audit était endommagé. Il a été renommé en %1 et un nouveau journal a été créé. Aucune commande n’a été envoyée</translation>
    </message>
    <message>
        <source>The plan is empty or contains a step that cannot be verified</source>
        <translation>Le plan est vide ou contient une étape non vérifiable</translation>
    </message>
    <message>
        <source>expected a section or a setting</source>
        <translation>section ou paramètre attendu</translation>
    </message>
    <message>
        <source>%1 cannot be used with a quorum device</source>
        <translation>%1 est incompatible avec un QDevice</translation>
    </message>
    <message>
        <source>two_node is incompatible with Proxmox VE HA</source>
        <translation>two_node est incompatible avec la HA de Proxmox VE</translation>
    </message>
    <message>
        <source>wait_for_all is disabled while two_node is set</source>
        <translation>wait_for_all est désactivé alors que two_node est activé</translation>
    </message>
    <message>
        <source>a node that boots alone fences its peer, which then does the same (fence loop)</source>
        <translation>un nœud qui démarre seul lance le fencing de l’autre, qui fait de même à son tour (boucle de fencing)</translation>
    </message>
    <message>
        <source>activate this configuration, and check its version on each node</source>
        <translation>activer cette configuration et vérifier sa version sur chaque nœud</translation>
    </message>
    <message>
        <source>this file has no node named %1</source>
        <translation>ce fichier ne contient aucun nœud nommé %1</translation>
    </message>
    <message>
        <source>%1 already has a fence method</source>
        <translation>%1 a déjà une méthode de fencing</translation>
    </message>
    <message>
        <source>from the other node, query the power state of %2 from its BMC %1 with fence_ipmilan -o status</source>
        <translation>depuis l’autre nœud, interroger l’état d’alimentation de %2 sur sa carte IPMI %1 avec fence_ipmilan -o status</translation>
    </message>
    <message>
        <source>join each node to the fence domain (fence_tool join), and check that fence_tool ls lists both</source>
        <translation>ajouter chaque nœud au domaine de fencing (fence_tool join) et vérifier que fence_tool ls affiche les deux</translation>
    </message>
    <message>
        <source>test fencing on each node while it runs no guests, and check that it rejoins</source>
        <translation>tester le fencing de chaque nœud lorsqu’il n’héberge aucune VM, et vérifier qu’il réintègre le cluster</translation>
    </message>
    <message>
        <source>this requires a two-node cluster</source>
        <translation>cette opération nécessite un cluster à deux nœuds</translation>
    </message>
    <message>
        <source>a quorum disk is already configured</source>
        <translation>un disque de quorum est déjà configuré</translation>
    </message>
    <message>
        <source>%1 cannot be fenced yet: configure its fencing first</source>
        <translation>le fencing de %1 n’est pas encore possible&#xa0;: configurez-le d’abord</translation>
    </message>
    <message>
        <source>check with mkqdisk -L that both nodes show the label %1</source>
        <translation>vérifier avec mkqdisk -L que les deux nœuds affichent le label %1</translation>
    </message>
    <message>
        <source>disable the HA guests (clusvcadm -d), which stops them</source>
        <translation>désactiver les VM en HA (clusvcadm -d), ce qui les arrête</translation>
    </message>
    <message>
        <source>before any restart, check on both nodes that qdiskd is running and cman_tool status shows “Quorum device votes: 1”</source>
        <translation>avant tout redémarrage, vérifier sur les deux nœuds que qdiskd est actif et que la ligne «&#xa0;Quorum device votes&#xa0;» de cman_tool status vaut 1</translation>
    </message>
    <message>
        <source>on %1, stop rgmanager and cman, start both again (never cman reload), and check that both nodes show 3 of 3 votes before you continue</source>
        <translation>sur %1, arrêter rgmanager et cman, les relancer (jamais cman reload), et vérifier que les deux nœuds affichent 3 votes sur 3 avant de continuer</translation>
    </message>
    <message>
        <source>check that clustat lists the quorum disk, then enable the guests again (clusvcadm -e)</source>
        <translation>vérifier que clustat affiche le disque de quorum, puis réactiver les VM (clusvcadm -e)</translation>
    </message>
    <message>
        <source>the quorum disk requires a label</source>
        <translation>le label du disque de quorum est obligatoire</translation>
    </message>
    <message>
        <source>guest %1 is already under HA</source>
        <translation>la VM %1 est déjà en HA</translation>
    </message>
    <message>
        <source>check that the disks of guest %1 are on shared storage and that no ISO is attached</source>
        <translation>vérifier que les disques de la VM %1 sont sur un stockage partagé et qu’aucune ISO n’est attachée</translation>
    </message>
    <message>
        <source>check that clustat shows pvevm:%1 as started, with rgmanager on both nodes</source>
        <translation>vérifier que clustat affiche pvevm:%1 à l’état started, avec rgmanager sur les deux nœuds</translation>
    </message>
    <message>
        <source>check that guest %1 is still running, and start it if not: rgmanager may stop a guest that is removed from HA</source>
        <translation>vérifier que la VM %1 est toujours en marche, sinon la démarrer&#xa0;: rgmanager peut arrêter une VM retirée de la HA</translation>
    </message>
    <message>
        <source>from both nodes, query each outlet of each PDU, and check that the outlets feed the right server</source>
        <translation>depuis les deux nœuds, interroger chaque prise de chaque PDU et vérifier qu’elle alimente le bon serveur</translation>
    </message>
    <message>
        <source>test the second fence method on each node while it runs no guests: disconnect its BMC from the network first</source>
        <translation>tester la seconde méthode de fencing sur chaque nœud lorsqu’il n’héberge aucune VM&#xa0;: débrancher d’abord le réseau de sa carte IPMI</translation>
    </message>
    <message>
        <source>The audit log was damaged during this action</source>
        <translation>Le journal d’audit a été endommagé pendant cette action</translation>
    </message>
    <message>
        <source>needs rgmanager to be started on each node</source>
        <translation>nécessite le démarrage de rgmanager sur chaque nœud</translation>
    </message>
    <message>
        <source>drbdadm on %1 has not reported its device names yet</source>
        <translation>drbdadm n’a pas encore renvoyé la liste des périphériques de %1</translation>
    </message>
    <message>
        <source>the DRBD version on %1 is unknown, so the command syntax cannot be determined</source>
        <translation>la version de DRBD sur %1 est inconnue&#xa0;: impossible de déterminer la syntaxe des commandes</translation>
    </message>
    <message>
        <source>the state of %1 on %2 is unknown</source>
        <translation>l’état de %1 sur %2 est inconnu</translation>
    </message>
    <message>
        <source>%1 is not a machine in this cluster</source>
        <translation>%1 n’est pas une machine de ce cluster</translation>
    </message>
    <message>
        <source>unknown: %1 is unreachable</source>
        <translation>état inconnu&#xa0;: %1 est injoignable</translation>
    </message>
    <message>
        <source>the DRBD state on %1 is unknown</source>
        <translation>l’état de DRBD sur %1 est inconnu</translation>
    </message>
    <message>
        <source>Verify %1 from %2</source>
        <translation>Lancer la vérification en ligne de %1 depuis %2</translation>
    </message>
    <message>
        <source>Invalidate the copy of %1 on %2</source>
        <translation>Invalider la copie de %1 sur %2</translation>
    </message>
    <message>
        <source>Apply the configuration of %1 on %2</source>
        <translation>Appliquer la configuration de %1 sur %2</translation>
    </message>
    <message>
        <source>Not a DRBD action</source>
        <translation>Cette action ne concerne pas DRBD</translation>
    </message>
    <message>
        <source>%1 may also be Primary on %2. If both nodes are Primary, this action will cause a split brain</source>
        <translation>%1 est peut-être aussi Primary sur %2. Si les deux nœuds sont Primary, cette opération provoquera un split-brain</translation>
    </message>
    <message>
        <source>%1 is Primary on both nodes, so this would cause a split brain, even without writes. First migrate the guests off one node, deactivate its volumes (vgchange -an) and make it Secondary</source>
        <translation>%1 est Primary sur les deux nœuds&#xa0;: cette opération provoquerait un split-brain, même sans écriture. Évacuez d’abord les VM d’un nœud, désactivez ses volumes (vgchange -an) et passez-le en Secondary</translation>
    </message>
    <message>
        <source>%1 is not connected to an UpToDate copy on %2. Detaching this disk would make the data unavailable</source>
        <translation>%1 n’est pas connectée à une copie UpToDate sur %2. Détacher ce disque rendrait les données inaccessibles</translation>
    </message>
    <message>
        <source>Preview the changes on %1</source>
        <translation>Prévisualiser les modifications sur %1</translation>
    </message>
    <message>
        <source>The connection or disk configuration has changed. Adjusting would disconnect the resource while both nodes are Primary and cause a split brain</source>
        <translation>La configuration de la connexion ou du disque a changé. L’appliquer déconnecterait la ressource alors que les deux nœuds sont Primary, ce qui provoquerait un split-brain</translation>
    </message>
    <message>
        <source>Blocks changed while the disk was detached will be resynced from the peer</source>
        <translation>Les blocs modifiés pendant que le disque était détaché seront resynchronisés depuis l’autre nœud</translation>
    </message>
    <message>
        <source>disk attached</source>
        <translation>disque attaché</translation>
    </message>
    <message>
        <source>%1 will access the only remaining copy over the network. If %2 or the replication link fails, its guests stop</source>
        <translation>%1 accédera par le réseau à la seule copie restante. En cas de panne de %2 ou du lien de réplication, ses VM s’arrêteront</translation>
    </message>
    <message>
        <source>the configuration of %1 on %2 is unknown</source>
        <translation>la configuration de %1 sur %2 est inconnue</translation>
    </message>
    <message>
        <source>The configuration files will be applied on this node. If the connection settings have changed, DRBD will disconnect and reconnect</source>
        <translation>Les fichiers de configuration seront appliqués sur ce nœud. Si les paramètres de connexion ont changé, DRBD coupera puis rétablira la connexion</translation>
    </message>
    <message>
        <source>Both nodes may be Primary. The action aborts if it would close the connection</source>
        <translation>Les deux nœuds sont peut-être Primary. L’action est interrompue si elle implique une déconnexion</translation>
    </message>
    <message>
        <source>The copies of %1 have diverged (%2). Repair the split brain to choose which copy to keep</source>
        <translation>Les copies de %1 ont divergé (%2). Réparez le split-brain pour choisir la copie à conserver</translation>
    </message>
    <message>
        <source>DRBD would refuse the connection again: %1</source>
        <translation>DRBD refuserait de nouveau la connexion&#xa0;: %1</translation>
    </message>
    <message>
        <source>The cause of the disconnection is unknown. After a split brain, DRBD drops the connection again or applies its after-sb-0pri to after-sb-2pri policies</source>
        <translation>La cause de la déconnexion est inconnue. Après un split-brain, DRBD coupe de nouveau la connexion ou applique ses politiques after-sb-0pri à after-sb-2pri</translation>
    </message>
    <message>
        <source>Both nodes may be Primary while disconnected. Independent writes cause a split brain, and DRBD then drops the connection again</source>
        <translation>Les deux nœuds sont peut-être Primary alors qu’ils sont déconnectés. Des écritures de part et d’autre provoquent un split-brain, et DRBD coupe alors de nouveau la connexion</translation>
    </message>
    <message>
        <source>the guests stored on %1 are unknown. Only one copy will stay up to date, so a guest restarted on the other node would use outdated data</source>
        <translation>les VM stockées sur %1 sont inconnues. Une seule copie restera à jour&#xa0;: une VM redémarrée sur l’autre nœud utiliserait des données périmées</translation>
    </message>
    <message>
        <source>The resync will be interrupted. The target copy will remain Inconsistent and unusable</source>
        <translation>La resynchronisation sera interrompue. La copie cible restera Inconsistent, donc inutilisable</translation>
    </message>
    <message>
        <source>%1 reports a different resync rate</source>
        <translation>%1 indique un autre débit de resynchronisation</translation>
    </message>
    <message>
        <source>Restore the configured rate on %1</source>
        <translation>Rétablir le débit configuré sur %1</translation>
    </message>
    <message>
        <source>No resync is running. The rate applies to the next one, until the resource is adjusted</source>
        <translation>Aucune resynchronisation en cours. Le débit s’appliquera à la suivante, jusqu’à la prochaine application de la configuration (adjust)</translation>
    </message>
    <message>
        <source>At %1, the remaining %2 will take %3 instead of %4</source>
        <translation>Au débit de %1, il faudra %3 au lieu de %4 pour synchroniser les %2 restants</translation>
    </message>
    <message>
        <source>At %1, the remaining %2 will take %3</source>
        <translation>Au débit de %1, il faudra %3 pour synchroniser les %2 restants</translation>
    </message>
    <message>
        <source>The highest rate observed is %1. The network or a disk may be the bottleneck</source>
        <translation>Le débit maximal observé est de %1. Le réseau ou un disque est peut-être le facteur limitant</translation>
    </message>
    <message>
        <source>The rate must be between %1 and %2</source>
        <translation>Le débit doit être compris entre %1 et %2</translation>
    </message>
    <message>
        <source>%1 is unreachable and keeps its current rate. The sync target determines the effective rate</source>
        <translation>%1 est injoignable et conserve son débit actuel. Le débit effectif dépend du nœud cible</translation>
    </message>
    <message>
        <source>Dual-primary mode requires protocol C</source>
        <translation>Le mode double primaire nécessite le protocole C</translation>
    </message>
    <message>
        <source>Dual-primary mode requires two UpToDate copies. Wait for the resync to finish</source>
        <translation>Le mode double primaire nécessite deux copies UpToDate. Attendez la fin de la resynchronisation</translation>
    </message>
    <message>
        <source>%1 may be Primary on %2. While disconnected, both nodes would write independently</source>
        <translation>%1 est peut-être Primary sur %2. Sans connexion, les deux nœuds écriraient indépendamment l’un de l’autre</translation>
    </message>
    <message>
        <source>%1 is Primary on %2 and disconnected, so this would cause a split brain. Connect it first</source>
        <translation>%1 est déconnectée et déjà Primary sur %2&#xa0;: cette opération provoquerait un split-brain. Connectez d’abord la ressource</translation>
    </message>
    <message>
        <source>The copy on %1 is newer. Connect first, or the copies will diverge</source>
        <translation>La copie de %1 est plus récente. Connectez d’abord la ressource, sinon les copies divergeront</translation>
    </message>
    <message>
        <source>The resource is disconnected. Writes on this node are not replicated, and the copies diverge if %1 also becomes Primary</source>
        <translation>La ressource est déconnectée. Les écritures de ce nœud ne sont pas répliquées, et les copies divergeront si %1 passe aussi en Primary</translation>
    </message>
    <message>
        <source>No UpToDate copy: the copy on %1 is %2</source>
        <translation>Aucune copie UpToDate&#xa0;: celle de %1 est %2</translation>
    </message>
    <message>
        <source>cannot determine which guests on %1 have disks on %2</source>
        <translation>impossible de déterminer quelles VM de %1 ont des disques sur %2</translation>
    </message>
    <message>
        <source>Guest %1 is running on %2 and writes to this resource. Migrate or stop it first</source>
        <translation>La VM %1 s’exécute sur %2 et écrit sur cette ressource. Migrez-la ou arrêtez-la d’abord</translation>
    </message>
    <message>
        <source>volumes on %1 may be active. If the device is in use, DRBD rejects the command and no data is lost</source>
        <translation>des volumes de %1 sont peut-être actifs. Si le périphérique est utilisé, DRBD refuse la commande, sans perte de données</translation>
    </message>
    <message>
        <source>In use by the active volumes %1. Deactivate them: vgchange -an %2</source>
        <translation>Ressource utilisée par les volumes actifs %1. Désactivez-les&#xa0;: vgchange -an %2</translation>
    </message>
    <message>
        <source>%1 is Primary on %2 and may be in use. Make it Secondary first</source>
        <translation>%1 est Primary sur %2 et peut-être en cours d’utilisation. Passez-la d’abord en Secondary</translation>
    </message>
    <message>
        <source>%1 must be Connected, with no other operation running. Its state is %2</source>
        <translation>%1 doit être Connected, sans autre opération en cours. Son état est %2</translation>
    </message>
    <message>
        <source>The copy on %1 is not confirmed UpToDate. The copy you are about to invalidate may be the only valid one</source>
        <translation>L’état UpToDate de la copie de %1 n’est pas confirmé. La copie à invalider est peut-être la seule valide</translation>
    </message>
    <message>
        <source>The entire copy on %1 (%2) will be discarded and resynced from %3. Only one copy will be valid until the resync ends</source>
        <translation>Toute la copie de %1 (%2) sera écrasée par une resynchronisation depuis %3. Une seule copie restera valide pendant l’opération</translation>
    </message>
    <message>
        <source>The entire copy on %1 will be discarded and resynced from %2. Only one copy will be valid until the resync ends</source>
        <translation>Toute la copie de %1 sera écrasée par une resynchronisation depuis %2. Une seule copie restera valide pendant l’opération</translation>
    </message>
    <message>
        <source>Invalidate the copy on %1</source>
        <translation>Invalider la copie de %1</translation>
    </message>
    <message>
        <source>the role of %1 on %2 is unknown</source>
        <translation>le rôle de %1 sur %2 est inconnu</translation>
    </message>
    <message>
        <source>Promote to Primary on %1</source>
        <translation>Passer en Primary sur %1</translation>
    </message>
    <message>
        <source>Demote to Secondary on %1</source>
        <translation>Passer en Secondary sur %1</translation>
    </message>
    <message>
        <source>Wait until both copies are in sync</source>
        <translation>Attendre la fin de la resynchronisation</translation>
    </message>
    <message>
        <source>cannot determine whether %1 is paused on %2</source>
        <translation>impossible de déterminer si %1 est suspendue sur %2</translation>
    </message>
    <message>
        <source>The copy on %1 is %2, not UpToDate</source>
        <translation>La copie de %1 est %2 et non UpToDate</translation>
    </message>
    <message>
        <source>No verify-alg is configured for %1. Set one (sha1, md5) in the resource file, then adjust the resource</source>
        <translation>Aucun verify-alg n’est configuré pour %1. Définissez-en un (sha1, md5) dans le fichier de la ressource, puis appliquez la configuration (adjust)</translation>
    </message>
    <message>
        <source>The verification finished, but the kernel log shows no result</source>
        <translation>La vérification est terminée, mais son résultat ne figure pas dans le journal du noyau</translation>
    </message>
    <message>
        <source>Wait for the verification result</source>
        <translation>Attendre le résultat de la vérification</translation>
    </message>
    <message>
        <source>%1 is Primary on %2, where blocks would be overwritten. Make it Secondary, or repair the other node</source>
        <translation>%1 est Primary sur %2, dont les blocs seraient écrasés. Passez-la en Secondary ou réparez l’autre nœud</translation>
    </message>
    <message>
        <source>%1 is not Primary on %2. Without a Primary, DRBD does not resync on reconnection</source>
        <translation>%1 n’est pas Primary sur %2. Sans Primary, DRBD ne resynchronise rien à la reconnexion</translation>
    </message>
    <message>
        <source>the amount of out-of-sync data on %1 is unknown</source>
        <translation>la quantité de données désynchronisées de %1 est inconnue</translation>
    </message>
    <message>
        <source>No blocks of %1 are marked out of sync. Verify it first</source>
        <translation>Aucun bloc de %1 n’est marqué désynchronisé. Lancez d’abord une vérification</translation>
    </message>
    <message>
        <source>%1 on %2 will be overwritten with data from %3</source>
        <translation>Les données de %3 écraseront %1 sur %2</translation>
    </message>
    <message>
        <source>Reconnect and overwrite the differing blocks on %1</source>
        <translation>Reconnecter et écraser les blocs désynchronisés sur %1</translation>
    </message>
    <message>
        <source>Nothing to do: %1 is already paused on %2</source>
        <translation>Rien à faire&#xa0;: %1 est déjà suspendue sur %2</translation>
    </message>
    <message>
        <source>Only one copy is valid while the resync is paused. If the node holding that copy fails, the other node cannot take over</source>
        <translation>Une seule copie est valide tant que la resynchronisation est suspendue. Si le nœud qui la détient tombe en panne, aucune bascule n’est possible</translation>
    </message>
    <message>
        <source>No resync is running. The next one will start paused</source>
        <translation>Aucune resynchronisation en cours. La prochaine sera suspendue dès son démarrage</translation>
    </message>
    <message>
        <source>Nothing to do: %1 was not paused on %2</source>
        <translation>Rien à faire&#xa0;: %1 n’a pas été suspendue sur %2</translation>
    </message>
    <message>
        <source>The resync stays paused until it is also resumed on %1</source>
        <translation>La resynchronisation reste suspendue tant qu’elle n’est pas aussi reprise sur %1</translation>
    </message>
    <message>
        <source>The resync is still waiting for another resource (resync-after)</source>
        <translation>La resynchronisation attend toujours une autre ressource (resync-after)</translation>
    </message>
    <message>
        <source>Verification reports differences but does not repair them. It reads both disks in full, which slows down guests</source>
        <translation>La vérification signale les différences sans les réparer. Elle lit les deux disques en entier, ce qui ralentit les VM</translation>
    </message>
    <message>
        <source>The device is in use on %1 by a guest, an active volume or an LVM command</source>
        <translation>Le périphérique est utilisé sur %1 par une VM, un volume actif ou une commande LVM</translation>
    </message>
    <message>
        <source>A node is unreachable. The resync continues unmonitored</source>
        <translation>Un nœud est injoignable. La resynchronisation se poursuit sans suivi</translation>
    </message>
    <message>
        <source>%1 dropped the connection of %2 again, after a new split brain or a manual disconnect</source>
        <translation>%1 a de nouveau coupé la connexion de %2&#xa0;: nouveau split-brain ou déconnexion manuelle</translation>
    </message>
    <message>
        <source>%1 on %2 is %3, %4, %5; expected: %6</source>
        <translation>État de %1 sur %2&#xa0;: %3, %4, %5 (attendu&#xa0;: %6)</translation>
    </message>
    <message>
        <source>unknown: %1 still reports %2</source>
        <translation>état inconnu&#xa0;: %1 indique encore %2</translation>
    </message>
    <message>
        <source>no split brain is confirmed: %1</source>
        <translation>aucun split-brain n’est confirmé&#xa0;: %1</translation>
    </message>
    <message>
        <source>the copy on %1 is %2, so only the other copy is valid</source>
        <translation>la copie de %1 est %2&#xa0;: seule l’autre est valide</translation>
    </message>
    <message>
        <source>Keeping the other node is recommended: %1</source>
        <translation>Il est recommandé de conserver l’autre nœud&#xa0;: %1</translation>
    </message>
    <message>
        <source>the guests running on %1 are unknown</source>
        <translation>la liste des VM en cours d’exécution sur %1 est inconnue</translation>
    </message>
    <message>
        <source>Guest %1 is not running on %2 yet</source>
        <translation>La VM %1 n’est pas encore démarrée sur %2</translation>
    </message>
    <message>
        <source>Guest %1 has not stopped on %2 yet</source>
        <translation>La VM %1 n’est pas encore arrêtée sur %2</translation>
    </message>
    <message>
        <source>Shut down guest %1</source>
        <translation>Arrêter proprement la VM %1</translation>
    </message>
    <message>
        <source>no differing blocks</source>
        <translation>aucun bloc désynchronisé</translation>
    </message>
    <message numerus="yes">
        <source>%1 out of sync in %n range(s)</source>
        <translation>
            <numerusform>%1 désynchronisés dans %n plage</numerusform>
            <numerusform>%1 désynchronisés dans %n plages</numerusform>
        </translation>
    </message>
    <message>
        <source>none of these blocks differed in the previous run; buffers modified in flight by guests are a more likely cause than a faulty disk</source>
        <translation>aucun de ces blocs ne différait à la vérification précédente&#xa0;; il s’agit plus probablement de tampons modifiés par les VM en cours d’écriture que d’un disque défectueux</translation>
    </message>
    <message>
        <source>all of these blocks also differed in the previous run; check the storage on both nodes</source>
        <translation>tous ces blocs différaient déjà à la vérification précédente&#xa0;; contrôlez le stockage des deux nœuds</translation>
    </message>
    <message>
        <source>%1 also differed in the previous run</source>
        <translation>dont %1 déjà signalés à la vérification précédente</translation>
    </message>
    <message>
        <source>no completed verification on record</source>
        <translation>aucune vérification complète enregistrée</translation>
    </message>
    <message>
        <source>a line from storage.cfg or a guest configuration, prefixed with its file name</source>
        <translation>une ligne de storage.cfg ou d’une configuration de VM, précédée du nom du fichier</translation>
    </message>
    <message>
        <source>%1 does not report whether %2 is a member</source>
        <translation>%1 n’indique pas si %2 est membre du cluster</translation>
    </message>
    <message>
        <source>Fence %2 from %1</source>
        <translation>Lancer le fencing de %2 depuis %1</translation>
    </message>
    <message>
        <source>%1 did not reach the requested power state according to its BMC</source>
        <translation>D’après sa carte IPMI, %1 n’a pas atteint l’état d’alimentation demandé</translation>
    </message>
    <message>
        <source>Power on %1 via its BMC</source>
        <translation>Allumer %1 via sa carte IPMI</translation>
    </message>
    <message>
        <source>Power off %1 via its BMC</source>
        <translation>Forcer l’extinction de %1 via sa carte IPMI</translation>
    </message>
    <message>
        <source>Check via its BMC that %1 is powered off</source>
        <translation>Vérifier via sa carte IPMI que %1 est éteint</translation>
    </message>
    <message>
        <source>The fence device will reboot %1. The node will then rejoin the cluster and resync automatically</source>
        <translation>L’équipement de fencing redémarrera %1. Le nœud rejoindra ensuite le cluster et se resynchronisera automatiquement</translation>
    </message>
    <message>
        <source>The fence device will leave %1 off until it is powered on manually</source>
        <translation>L’équipement de fencing laissera %1 éteint jusqu’à sa remise sous tension manuelle</translation>
    </message>
    <message>
        <source>The BMC of %1 did not respond to the last query: %2</source>
        <translation>La carte IPMI de %1 n’a pas répondu à la dernière requête&#xa0;: %2</translation>
    </message>
    <message>
        <source>%1 is not a node of this cluster</source>
        <translation>%1 n’est pas un nœud de ce cluster</translation>
    </message>
    <message>
        <source>%1 is a cluster member. The other node would treat it as failed and fence it, which powers it back on if the fence action is “reboot”. Make %1 leave the cluster first, or fence it instead</source>
        <translation>%1 est membre du cluster. L’autre nœud le considérerait en panne et lancerait son fencing, ce qui le rallumerait si l’action de fencing est «&#xa0;reboot&#xa0;». Faites d’abord sortir %1 du cluster, ou lancez plutôt son fencing</translation>
    </message>
    <message>
        <source>The cluster membership of %1 is unknown</source>
        <translation>L’appartenance de %1 au cluster est inconnue</translation>
    </message>
    <message>
        <source>Wait for %1 to rejoin</source>
        <translation>Attendre le retour de %1</translation>
    </message>
    <message>
        <source>Power on %1</source>
        <translation>Allumer %1</translation>
    </message>
    <message>
        <source>Power off %1</source>
        <translation>Forcer l’extinction de %1</translation>
    </message>
    <message>
        <source>%1 is already up and reachable</source>
        <translation>%1 est déjà allumé et joignable</translation>
    </message>
    <message>
        <source>Wait for %1 to boot and join</source>
        <translation>Attendre que %1 démarre et rejoigne le cluster</translation>
    </message>
    <message>
        <source>Cannot determine whether the cluster keeps quorum without %1: no other node reports its votes</source>
        <translation>Impossible de déterminer si le cluster garde le quorum sans %1&#xa0;: aucun autre nœud n’indique ses votes</translation>
    </message>
    <message>
        <source>Without %1, the cluster has %2 of the %3 required votes. It would lose quorum and stop all HA guests</source>
        <translation>Sans %1, le cluster n’aurait que %2 des %3 votes nécessaires. Il perdrait le quorum et arrêterait toutes les VM en HA</translation>
    </message>
    <message>
        <source>Cannot determine whether fencing is in progress: %1 does not report its fence domain</source>
        <translation>Impossible de déterminer si un fencing est en cours&#xa0;: %1 n’indique pas son domaine de fencing</translation>
    </message>
    <message>
        <source>%1 has the only valid copy of %2. Without this node, the data is unavailable</source>
        <translation>%1 détient la seule copie valide de %2. Sans ce nœud, les données sont inaccessibles</translation>
    </message>
    <message>
        <source>%1 is disconnected. Recent changes exist only on %2, so guests started on another node would use outdated data</source>
        <translation>%1 est déconnectée. Les dernières modifications n’existent que sur %2&#xa0;: des VM démarrées sur un autre nœud utiliseraient des données périmées</translation>
    </message>
    <message>
        <source>Cannot determine which node has a valid copy of %1</source>
        <translation>Impossible de déterminer quel nœud détient une copie valide de %1</translation>
    </message>
    <message>
        <source>fence a node through the cluster</source>
        <translation>lancer le fencing d’un nœud via le cluster</translation>
    </message>
    <message>
        <source>expected CLUSTER and NODE</source>
        <translation>arguments attendus&#xa0;: CLUSTER et NODE</translation>
    </message>
    <message>
        <source>%1 has quorum. Use the normal activation procedure, which is safer</source>
        <translation>%1 a le quorum. Utilisez la procédure d’activation normale, qui est plus sûre</translation>
    </message>
    <message>
        <source>cman is not running on %1, so its expected votes cannot be lowered</source>
        <translation>cman n’est pas démarré sur %1&#xa0;: son nombre de votes attendus ne peut pas être réduit</translation>
    </message>
    <message>
        <source>Once quorate, %1 will fence the missing node and start the HA guests. If the fence action is reboot, the missing node will be powered back on</source>
        <translation>Une fois le quorum atteint, %1 lancera le fencing du nœud absent et démarrera les VM en HA. Si l’action de fencing est reboot, le nœud absent sera rallumé</translation>
    </message>
    <message>
        <source>cman is running on %1. Stop rgmanager and cman on that node first, or its pmxcfs will conflict with pmxcfs on the other nodes</source>
        <translation>cman est démarré sur %1. Arrêtez d’abord rgmanager et cman sur ce nœud, sinon son pmxcfs entrera en conflit avec celui des autres nœuds</translation>
    </message>
    <message>
        <source>%1 is unreachable. It must have the same /etc/cluster/cluster.conf before cman starts on it. Without %1, %2 may not gain quorum</source>
        <translation>%1 est injoignable. Ce nœud doit avoir le même /etc/cluster/cluster.conf avant que cman n’y démarre. Sans %1, %2 risque de ne pas obtenir le quorum</translation>
    </message>
    <message>
        <source>While pmxcfs is stopped, /etc/pve is unavailable on %1. Running guests are not affected, but none can be started or moved</source>
        <translation>Tant que pmxcfs est arrêté, /etc/pve est indisponible sur %1. Les VM en marche ne sont pas touchées, mais aucune ne peut être démarrée ni déplacée</translation>
    </message>
    <message>
        <source>%1 is not responding</source>
        <translation>%1 ne répond pas</translation>
    </message>
    <message>
        <source>Rescue: version %1 of cluster.conf on %2 only</source>
        <translation>Secours&#xa0;: version %1 de cluster.conf sur %2 uniquement</translation>
    </message>
    <message>
        <source>Rescue: version %1 of cluster.conf in local mode</source>
        <translation>Secours&#xa0;: version %1 de cluster.conf en mode local</translation>
    </message>
    <message>
        <source>%1 does not have quorum yet</source>
        <translation>%1 n’a pas encore le quorum</translation>
    </message>
    <message>
        <source>Validate the new file on %1</source>
        <translation>Valider le nouveau fichier sur %1</translation>
    </message>
    <message>
        <source>Stop pmxcfs on %1 (blocked waiting for quorum)</source>
        <translation>Arrêter pmxcfs sur %1 (bloqué en attente du quorum)</translation>
    </message>
    <message>
        <source>/etc/pve is still mounted on %1</source>
        <translation>/etc/pve est encore monté sur %1</translation>
    </message>
    <message>
        <source>Start pmxcfs on %1 in local mode, writable without quorum</source>
        <translation>Démarrer pmxcfs sur %1 en mode local, modifiable sans quorum</translation>
    </message>
    <message>
        <source>Restore cluster.conf in /etc/pve on %1</source>
        <translation>Restaurer cluster.conf dans /etc/pve sur %1</translation>
    </message>
    <message>
        <source>Start pmxcfs on %1 in normal mode</source>
        <translation>Démarrer pmxcfs sur %1 en mode normal</translation>
    </message>
    <message>
        <source>Install and verify the file for cman on %1 (all nodes must start with the same file)</source>
        <translation>Installer et vérifier le fichier de cman sur %1 (tous les nœuds doivent démarrer avec le même fichier)</translation>
    </message>
    <message>
        <source>Start cman on %1 and check that it runs version %2</source>
        <translation>Démarrer cman sur %1 et vérifier qu’il utilise la version %2</translation>
    </message>
    <message>
        <source>compare, activate and list versions of cluster.conf</source>
        <translation>comparer, activer et lister les versions de cluster.conf</translation>
    </message>
    <message>
        <source>%1 is not in any file on the nodes, and passwords are not stored. Roll back in the graphical interface, which prompts for the password</source>
        <translation>%1 ne figure dans aucun fichier des nœuds, et les mots de passe ne sont pas conservés. Restaurez cette version dans l’interface graphique, qui demandera ce mot de passe</translation>
    </message>
    <message>
        <source>expected CLUSTER and VERSION</source>
        <translation>arguments attendus&#xa0;: CLUSTER et VERSION</translation>
    </message>
    <message>
        <source>No version has been recorded yet.</source>
        <translation>Aucune version n’a encore été enregistrée.</translation>
    </message>
    <message>
        <source>expected one CLUSTER</source>
        <translation>argument attendu&#xa0;: CLUSTER</translation>
    </message>
    <message>
        <source>file not found on any node: %1</source>
        <translation>fichier introuvable sur les nœuds&#xa0;: %1</translation>
    </message>
    <message>
        <source>version %1 of cluster.conf is not in the history</source>
        <translation>la version %1 de cluster.conf n’est pas dans l’historique</translation>
    </message>
    <message>
        <source>%1 different files had version %2; specify one of %3</source>
        <translation>La version %2 correspond à %1 fichiers différents&#xa0;; indiquez l’un des suivants&#xa0;: %3</translation>
    </message>
    <message>
        <source>%1 is damaged and cannot be renamed</source>
        <translation>%1 est endommagé et ne peut pas être renommé</translation>
    </message>
    <message>
        <source>ipmitool is not installed on the node</source>
        <translation>ipmitool n’est pas installé sur le nœud</translation>
    </message>
    <message>
        <source>%1 is currently unable to fence %2: %3</source>
        <translation>Le fencing de %2 par %1 est actuellement impossible&#xa0;: %3</translation>
    </message>
    <message>
        <source>expected a file size in the output</source>
        <translation>taille de fichier attendue dans la sortie</translation>
    </message>
    <message>
        <source>root element of the cluster configuration</source>
        <translation>élément racine de la configuration du cluster</translation>
    </message>
    <message>
        <source>cluster name, at most 15 characters; cannot be changed while the cluster is running</source>
        <translation>nom du cluster, 15 caractères au plus&#xa0;; non modifiable tant que le cluster est en service</translation>
    </message>
    <message>
        <source>must be incremented on each change, or the nodes keep the old configuration</source>
        <translation>à incrémenter à chaque modification, sinon les nœuds gardent l’ancienne configuration</translation>
    </message>
    <message>
        <source>1: one node out of two has quorum; do not use with a quorum disk</source>
        <translation>1&#xa0;: un seul nœud sur deux suffit au quorum&#xa0;; incompatible avec un disque de quorum</translation>
    </message>
    <message>
        <source>total votes of all nodes and the quorum disk; quorum requires more than half</source>
        <translation>total des votes des nœuds et du disque de quorum&#xa0;; il en faut plus de la moitié pour atteindre le quorum</translation>
    </message>
    <message>
        <source>cluster transport: udp (multicast), udpu (unicast), udpb (broadcast)</source>
        <translation>transport du cluster&#xa0;: udp (multicast), udpu (unicast), udpb (broadcast)</translation>
    </message>
    <message>
        <source>key used to sign cluster traffic</source>
        <translation>clé utilisée pour signer le trafic du cluster</translation>
    </message>
    <message>
        <source>multicast address of the cluster; overrides the generated address</source>
        <translation>adresse multicast du cluster&#xa0;; remplace l’adresse calculée</translation>
    </message>
    <message>
        <source>timeouts and rings of the totem protocol</source>
        <translation>délais et anneaux du protocole totem</translation>
    </message>
    <message>
        <source>milliseconds without a response before a node is declared failed</source>
        <translation>délai sans réponse, en millisecondes, au-delà duquel un nœud est déclaré en panne</translation>
    </message>
    <message>
        <source>quorum disk: a small shared disk that provides votes</source>
        <translation>disque de quorum&#xa0;: petit disque partagé qui apporte des votes</translation>
    </message>
    <message>
        <source>label written by mkqdisk; identifies the disk regardless of its device name</source>
        <translation>label écrit par mkqdisk&#xa0;; identifie le disque quel que soit son nom de périphérique</translation>
    </message>
    <message>
        <source>device path of the disk; unlike the label, it can change between boots</source>
        <translation>chemin du périphérique&#xa0;; contrairement au label, il peut changer d’un démarrage à l’autre</translation>
    </message>
    <message>
        <source>votes of the disk; the number of nodes minus one</source>
        <translation>votes du disque de quorum&#xa0;; nombre de nœuds moins un</translation>
    </message>
    <message>
        <source>0: a node that stops writing to the disk is not evicted</source>
        <translation>0&#xa0;: un nœud qui n’écrit plus sur le disque n’est pas exclu</translation>
    </message>
    <message>
        <source>command to run; exit status 0 means success</source>
        <translation>commande à exécuter&#xa0;; le code de sortie 0 indique une réussite</translation>
    </message>
    <message>
        <source>delays of the fence daemon (fenced)</source>
        <translation>délais du démon de fencing (fenced)</translation>
    </message>
    <message>
        <source>seconds to wait for a booting node before fencing it</source>
        <translation>délai, en secondes, avant le fencing d’un nœud en cours de démarrage</translation>
    </message>
    <message>
        <source>a node and its fencing configuration</source>
        <translation>nœud et sa configuration de fencing</translation>
    </message>
    <message>
        <source>host name of the node; must resolve to its cluster network address</source>
        <translation>nom d’hôte du nœud&#xa0;; doit correspondre à son adresse sur le réseau du cluster</translation>
    </message>
    <message>
        <source>unique node ID; must not change</source>
        <translation>identifiant unique du nœud&#xa0;; ne doit pas changer</translation>
    </message>
    <message>
        <source>votes of the node, usually 1</source>
        <translation>votes du nœud, généralement 1</translation>
    </message>
    <message>
        <source>a fence method; all its devices must succeed</source>
        <translation>méthode de fencing&#xa0;; l’opération doit réussir sur tous ses équipements</translation>
    </message>
    <message>
        <source>name of the method, unique for this node</source>
        <translation>nom de la méthode, unique sur ce nœud</translation>
    </message>
    <message>
        <source>a fence device used by this method</source>
        <translation>équipement de fencing utilisé par cette méthode</translation>
    </message>
    <message>
        <source>the fence devices, referenced by name in methods</source>
        <translation>équipements de fencing, référencés par leur nom dans les méthodes</translation>
    </message>
    <message>
        <source>a BMC or PDU and its connection settings</source>
        <translation>carte IPMI ou PDU, avec ses paramètres de connexion</translation>
    </message>
    <message>
        <source>name used in fence methods</source>
        <translation>nom utilisé dans les méthodes de fencing</translation>
    </message>
    <message>
        <source>fence agent for this type of device, such as fence_ipmilan for IPMI</source>
        <translation>agent de fencing de ce type d’équipement, par exemple fence_ipmilan pour IPMI</translation>
    </message>
    <message>
        <source>port of the device, if not the default</source>
        <translation>port de l’équipement, s’il diffère du port par défaut</translation>
    </message>
    <message>
        <source>device user with power control privileges</source>
        <translation>compte de l’équipement, autorisé à commander l’alimentation</translation>
    </message>
    <message>
        <source>password of that user, visible to anyone who can read this file</source>
        <translation>mot de passe de cet utilisateur, visible par toute personne pouvant lire ce fichier</translation>
    </message>
    <message>
        <source>1: use IPMI 2.0, required by newer BMCs</source>
        <translation>1&#xa0;: utiliser IPMI 2.0, exigé par les cartes récentes</translation>
    </message>
    <message>
        <source>authentication type: md5, password or none</source>
        <translation>type d’authentification&#xa0;: md5, password ou none</translation>
    </message>
    <message>
        <source>privilege level on the BMC; operator is sufficient for power control</source>
        <translation>niveau de privilège sur la carte IPMI&#xa0;; operator suffit pour commander l’alimentation</translation>
    </message>
    <message>
        <source>seconds to wait after a power command before reading the state</source>
        <translation>délai, en secondes, entre une commande d’alimentation et la lecture de l’état</translation>
    </message>
    <message>
        <source>seconds to wait before fencing; the node with the delay wins a fence race</source>
        <translation>délai avant fencing, en secondes&#xa0;; le nœud auquel il s’applique l’emporte en cas de fencing mutuel</translation>
    </message>
    <message>
        <source>reboot (usual) or off: whether the fenced node is powered on again</source>
        <translation>reboot (valeur habituelle) ou off&#xa0;: indique si le nœud est rallumé après le fencing</translation>
    </message>
    <message>
        <source>resources and services managed by rgmanager</source>
        <translation>ressources et services gérés par rgmanager</translation>
    </message>
    <message>
        <source>an HA-managed Proxmox VE guest</source>
        <translation>VM Proxmox VE gérée par la HA</translation>
    </message>
    <message>
        <source>ID of the guest</source>
        <translation>identifiant de la VM</translation>
    </message>
    <message>
        <source>1: started with the cluster; 0: started manually</source>
        <translation>1&#xa0;: démarrage avec le cluster&#xa0;; 0&#xa0;: démarrage manuel</translation>
    </message>
    <message>
        <source>recovery policy: restart on the same node, relocate to another node, or disable</source>
        <translation>politique de reprise&#xa0;: restart sur le même nœud, relocate sur un autre nœud, ou disable</translation>
    </message>
    <message>
        <source>nodes that may run a service, with their priorities</source>
        <translation>nœuds autorisés à exécuter un service, avec leurs priorités</translation>
    </message>
    <message>
        <source>1: the service does not fail back when a preferred node rejoins</source>
        <translation>1&#xa0;: pas de retour automatique du service lorsqu’un nœud prioritaire réintègre le cluster</translation>
    </message>
    <message>
        <source>logging settings of the daemons</source>
        <translation>paramètres de journalisation des démons</translation>
    </message>
    <message>
        <source>Check the result on the cluster</source>
        <translation>Vérifiez le résultat sur le cluster</translation>
    </message>
    <message>
        <source>no node reports whether %1 is a cluster member</source>
        <translation>aucun nœud n’indique si %1 est membre du cluster</translation>
    </message>
    <message>
        <source>the BMC reports that %1 is powered off</source>
        <translation>la carte IPMI indique que %1 est éteint</translation>
    </message>
    <message>
        <source>the BMC reports that %1 is powered on</source>
        <translation>la carte IPMI indique que %1 est allumé</translation>
    </message>
    <message>
        <source>the BMC of %1 does not report the power state</source>
        <translation>la carte IPMI de %1 n’indique pas l’état de l’alimentation</translation>
    </message>
    <message>
        <source>%1 does not report its guests</source>
        <translation>%1 ne fournit pas la liste de ses VM</translation>
    </message>
    <message>
        <source>no guests are running on %1</source>
        <translation>aucune VM n’est en cours d’exécution sur %1</translation>
    </message>
    <message>
        <source>guests still running on %1: %2</source>
        <translation>VM encore en marche sur %1&#xa0;: %2</translation>
    </message>
    <message>
        <source>the location of guest %1 is unknown</source>
        <translation>l’emplacement de la VM %1 est inconnu</translation>
    </message>
    <message>
        <source>guest %1 is not running on any node (HA service: %2)</source>
        <translation>la VM %1 ne s’exécute sur aucun nœud (service HA&#xa0;: %2)</translation>
    </message>
    <message>
        <source>guest %1 is running on %2 (HA service: %3)</source>
        <translation>la VM %1 s’exécute sur %2 (service HA&#xa0;: %3)</translation>
    </message>
    <message>
        <source>rgmanager aborted: the service has failed</source>
        <translation>rgmanager a abandonné&#xa0;: le service est en échec</translation>
    </message>
    <message>
        <source>the service does not exist in rgmanager</source>
        <translation>le service n’existe pas dans rgmanager</translation>
    </message>
    <message>
        <source>the operation would deadlock rgmanager</source>
        <translation>l’opération provoquerait un interblocage de rgmanager</translation>
    </message>
    <message>
        <source>the service state does not allow this operation</source>
        <translation>l’état du service ne permet pas cette opération</translation>
    </message>
    <message>
        <source>rgmanager is not running on the target node</source>
        <translation>rgmanager n’est pas démarré sur le nœud cible</translation>
    </message>
    <message>
        <source>fencing is still in progress</source>
        <translation>un fencing est encore en cours</translation>
    </message>
    <message>
        <source>the service is exclusive and must run alone on its node</source>
        <translation>le service est exclusif et doit s’exécuter seul sur son nœud</translation>
    </message>
    <message>
        <source>the operation failed on the target; the service is still running on its original node</source>
        <translation>l’opération a échoué sur la cible&#xa0;; le service reste actif sur son nœud d’origine</translation>
    </message>
    <message>
        <source>rgmanager requires root for this operation</source>
        <translation>rgmanager réserve cette opération à root</translation>
    </message>
    <message>
        <source>rgmanager reports: %1</source>
        <translation>rgmanager indique&#xa0;: %1</translation>
    </message>
    <message>
        <source>%1 is waiting for a node to be fenced</source>
        <translation>%1 attend le fencing d’un nœud</translation>
    </message>
    <message>
        <source>%1 is not a member of a quorate cluster</source>
        <translation>%1 n’est pas membre d’un cluster ayant le quorum</translation>
    </message>
    <message>
        <source>%1 is unreachable, so its state is unknown</source>
        <translation>%1 est injoignable&#xa0;: son état est inconnu</translation>
    </message>
    <message>
        <source>The location of %1 is unknown: not all nodes report their guests</source>
        <translation>L’emplacement de %1 est inconnu&#xa0;: certains nœuds ne fournissent pas la liste de leurs VM</translation>
    </message>
    <message>
        <source>%1 is running on several nodes: %2</source>
        <translation>%1 s’exécute sur plusieurs nœuds&#xa0;: %2</translation>
    </message>
    <message>
        <source>%1 is not running</source>
        <translation>%1 n’est pas en marche</translation>
    </message>
    <message>
        <source>%1 is already running on %2</source>
        <translation>%1 s’exécute déjà sur %2</translation>
    </message>
    <message>
        <source>the state of %1 is unknown</source>
        <translation>l’état de %1 est inconnu</translation>
    </message>
    <message>
        <source>Shut down %1</source>
        <translation>Arrêter %1 proprement</translation>
    </message>
    <message>
        <source>Force stop %1</source>
        <translation>Forcer l’arrêt de %1</translation>
    </message>
    <message>
        <source>Shut down %1 on %2</source>
        <translation>Arrêter proprement %1 sur %2</translation>
    </message>
    <message>
        <source>%1 will be powered off immediately and any unwritten data will be lost. Use Shut down if the guest still responds</source>
        <translation>%1 sera éteinte immédiatement et les données non écrites seront perdues. Préférez un arrêt propre si la VM répond encore</translation>
    </message>
    <message>
        <source>Force stop %1 on %2</source>
        <translation>Forcer l’arrêt de %1 sur %2</translation>
    </message>
    <message>
        <source>%1 will be reset immediately and any unwritten data will be lost</source>
        <translation>%1 sera réinitialisée immédiatement et les données non écrites seront perdues</translation>
    </message>
    <message>
        <source>Reset %1 on %2</source>
        <translation>Réinitialiser %1 sur %2</translation>
    </message>
    <message>
        <source>Guest %1 does not exist</source>
        <translation>La VM %1 n’existe pas</translation>
    </message>
    <message>
        <source>Restart the HA service of %1</source>
        <translation>Redémarrer le service HA de %1</translation>
    </message>
    <message>
        <source>Unfreeze the HA service of %1</source>
        <translation>Dégeler le service HA de %1</translation>
    </message>
    <message>
        <source>%1 is frozen. Unfreeze it first</source>
        <translation>Le service de %1 est gelé. Dégelez-le d’abord</translation>
    </message>
    <message>
        <source>Start %1 through rgmanager</source>
        <translation>Démarrer %1 via rgmanager</translation>
    </message>
    <message>
        <source>Stop and disable %1 through rgmanager</source>
        <translation>Arrêter et désactiver %1 via rgmanager</translation>
    </message>
    <message>
        <source>%1 is %2 and must be disabled before rgmanager can start it</source>
        <translation>%1 est dans l’état %2&#xa0;: son service doit d’abord être désactivé pour que rgmanager puisse le redémarrer</translation>
    </message>
    <message>
        <source>%1 is already %2</source>
        <translation>%1 est déjà dans l’état %2</translation>
    </message>
    <message>
        <source>%1 is %2. Reset the failed HA service instead</source>
        <translation>%1 est dans l’état %2. Réinitialisez plutôt le service HA en échec</translation>
    </message>
    <message>
        <source>%1 is %2. Only a started service can be relocated</source>
        <translation>%1 est dans l’état %2. Seul un service démarré peut être déplacé</translation>
    </message>
    <message>
        <source>%1 will be shut down and started on the other node. Use live migration to avoid this outage</source>
        <translation>%1 sera arrêtée puis démarrée sur l’autre nœud. Utilisez la migration à chaud pour éviter cette coupure</translation>
    </message>
    <message>
        <source>Relocate %1 to the other node through rgmanager</source>
        <translation>Déplacer %1 vers l’autre nœud via rgmanager (avec redémarrage)</translation>
    </message>
    <message>
        <source>%1 is %2. Only a started service can be restarted</source>
        <translation>%1 est dans l’état %2. Seul un service démarré peut être redémarré</translation>
    </message>
    <message>
        <source>%1 will be shut down and restarted, causing an outage</source>
        <translation>%1 sera arrêtée puis redémarrée, ce qui entraînera une coupure</translation>
    </message>
    <message>
        <source>Restart %1 in place through rgmanager</source>
        <translation>Redémarrer %1 sur le même nœud via rgmanager</translation>
    </message>
    <message>
        <source>%1 is already frozen</source>
        <translation>Le service de %1 est déjà gelé</translation>
    </message>
    <message>
        <source>While %1 is frozen, rgmanager does not monitor it or recover it if its node fails</source>
        <translation>Tant que le service est gelé, rgmanager ne surveille pas %1 et ne la relance pas en cas de panne de son nœud</translation>
    </message>
    <message>
        <source>Freeze %1 in rgmanager</source>
        <translation>Geler %1 dans rgmanager</translation>
    </message>
    <message>
        <source>Unfreeze %1 in rgmanager</source>
        <translation>Dégeler %1 dans rgmanager</translation>
    </message>
    <message>
        <source>Check that %1 is not running on any node</source>
        <translation>Vérifier que %1 n’est en marche sur aucun nœud</translation>
    </message>
    <message>
        <source>No node reports a leftover process for %1. The service will be disabled, checked again and then enabled</source>
        <translation>Aucun nœud ne signale de processus résiduel de %1. Le service sera désactivé, vérifié de nouveau, puis activé</translation>
    </message>
    <message>
        <source>The state of %1 is unknown: rgmanager returned no status</source>
        <translation>L’état de %1 est inconnu&#xa0;: rgmanager n’a renvoyé aucune information</translation>
    </message>
    <message>
        <source>rgmanager is not running on any reachable node with quorum</source>
        <translation>rgmanager n’est démarré sur aucun nœud joignable ayant le quorum</translation>
    </message>
    <message>
        <source>%1 must be Primary on both nodes for a live migration</source>
        <translation>%1 doit être Primary sur les deux nœuds pour une migration à chaud</translation>
    </message>
    <message>
        <source>Cannot determine the state of %1 on both nodes</source>
        <translation>Impossible de déterminer l’état de %1 sur les deux nœuds</translation>
    </message>
    <message>
        <source>%1 is not in sync: it is not Connected, or a resync is running</source>
        <translation>%1 n’est pas synchronisée&#xa0;: elle n’est pas Connected, ou une resynchronisation est en cours</translation>
    </message>
    <message>
        <source>Disk %1 of %2 is on local storage: %3</source>
        <translation>Le disque %1 de %2 est sur un stockage local&#xa0;: %3</translation>
    </message>
    <message>
        <source>Cannot confirm that %1 has access to volume group %2, which holds disk %3 of %4</source>
        <translation>Impossible de confirmer que %1 accède au groupe de volumes %2, qui contient le disque %3 de %4</translation>
    </message>
    <message>
        <source>Disk %1 of %2 is in volume group %3, which is not on a DRBD resource. Both nodes must share this volume group</source>
        <translation>Le disque %1 de %2 est dans le groupe de volumes %3, qui n’est pas sur une ressource DRBD. Ce groupe doit être partagé par les deux nœuds</translation>
    </message>
    <message>
        <source>The storage used by %1 is unknown</source>
        <translation>Le stockage utilisé par %1 est inconnu</translation>
    </message>
    <message>
        <source>%1 is paused after an I/O error</source>
        <translation>%1 est en pause après une erreur d’E/S</translation>
    </message>
    <message>
        <source>No target node is available</source>
        <translation>Aucun nœud cible n’est disponible</translation>
    </message>
    <message>
        <source>The guests running on %1 are unknown</source>
        <translation>La liste des VM en cours d’exécution sur %1 est inconnue</translation>
    </message>
    <message>
        <source>No guests are running on %1</source>
        <translation>Aucune VM n’est en cours d’exécution sur %1</translation>
    </message>
    <message>
        <source>%1 uses local devices on %2: %3</source>
        <translation>%1 utilise des périphériques locaux de %2&#xa0;: %3</translation>
    </message>
    <message>
        <source>%1 uses the host CPU (cpu: host), and the nodes have different CPUs: %2, %3</source>
        <translation>%1 utilise le processeur de l’hôte («&#xa0;host&#xa0;»), mais les nœuds ont des processeurs différents&#xa0;: %2, %3</translation>
    </message>
    <message>
        <source>%1 has %2 of free memory, but %3 is required</source>
        <translation>Mémoire libre insuffisante sur %1&#xa0;: %2 disponibles, %3 nécessaires</translation>
    </message>
    <message>
        <source>Check locks, devices and CPU on %1, and free memory on %2</source>
        <translation>Vérifier les verrous, les périphériques et le processeur sur %1, et la mémoire libre sur %2</translation>
    </message>
    <message>
        <source>Not converging: the guest writes at %1, the link transfers at %2, %3 remaining</source>
        <translation>La migration ne converge pas&#xa0;: écritures de la VM à %1, transfert à %2, reste %3</translation>
    </message>
    <message>
        <source>Power cycle %1</source>
        <translation>Éteindre %1 puis le rallumer</translation>
    </message>
    <message>
        <source>Power cycle %1 via its BMC</source>
        <translation>Éteindre puis rallumer %1 via sa carte IPMI</translation>
    </message>
    <message>
        <source>%1 has not reconnected: %2</source>
        <translation>%1 n’est pas reconnectée&#xa0;: %2</translation>
    </message>
    <message>
        <source>%1 does not report its DRBD state</source>
        <translation>%1 n’indique pas l’état de DRBD</translation>
    </message>
    <message>
        <source>The copies are not in sync yet</source>
        <translation>Les copies ne sont pas encore synchronisées</translation>
    </message>
    <message>
        <source>Wait for the copies of %1 to reconnect and resync</source>
        <translation>Attendre la reconnexion et la resynchronisation des copies de %1</translation>
    </message>
    <message>
        <source>expected CLUSTER and either a guest ID or --empty NODE</source>
        <translation>arguments attendus&#xa0;: CLUSTER, puis un ID de VM ou --empty NODE</translation>
    </message>
    <message>
        <source>expected CLUSTER, ACTION and a guest ID</source>
        <translation>arguments attendus&#xa0;: CLUSTER, ACTION et un ID de VM</translation>
    </message>
    <message>
        <source>it must be installed in /usr/sbin on each node, or fencing fails</source>
        <translation>il doit être installé dans /usr/sbin sur chaque nœud, sinon le fencing échoue</translation>
    </message>
    <message>
        <source>check that qdiskd is running on both nodes and that cman_tool status shows “Quorum device votes: 1” on the master (with master_wins, the other node does not get this vote)</source>
        <translation>vérifier que qdiskd est actif sur les deux nœuds et que cman_tool status affiche «&#xa0;Quorum device votes&#xa0;» à 1 sur le maître (avec master_wins, l’autre nœud n’a pas ce vote)</translation>
    </message>
    <message>
        <source>on the node that is not the master, stop rgmanager and cman, start both again (never cman reload), and check that both nodes have quorum</source>
        <translation>sur le nœud qui n’est pas le maître, arrêter rgmanager et cman, les relancer (jamais cman reload), et vérifier que les deux nœuds ont le quorum</translation>
    </message>
    <message>
        <source>on the master, stop qdiskd and check that the other node shows “Quorum device votes: 1”; then stop rgmanager and cman on the former master, start both again, and check that both nodes have quorum</source>
        <translation>sur le maître, arrêter qdiskd et vérifier que l’autre nœud affiche «&#xa0;Quorum device votes&#xa0;» à 1&#xa0;; arrêter ensuite rgmanager et cman sur l’ancien maître, les relancer, et vérifier que les deux nœuds ont le quorum</translation>
    </message>
    <message>
        <source>The address, user name or file path set for %1 in the profile is not a valid ssh argument</source>
        <translation>L’adresse, l’utilisateur ou un chemin de fichier défini pour %1 dans le profil n’est pas un argument valide pour ssh</translation>
    </message>
    <message>
        <source>Saved to %1. Passwords were removed.</source>
        <translation>Enregistré dans %1. Les mots de passe ont été retirés.</translation>
    </message>
    <message>
        <source>save a diagnostic bundle for support</source>
        <translation>enregistrer une archive de diagnostic pour le support</translation>
    </message>
    <message>
        <source>Polls the cluster once and writes FILE, a ZIP archive with the snapshot, the last output of every probe, cluster.conf, the timeline, the audit log and versions. Passwords are removed; names and addresses are included.</source>
        <translation>Interroge le cluster une fois et écrit FILE, une archive ZIP contenant l’instantané, la dernière sortie de chaque sonde, cluster.conf, la chronologie, le journal d’audit et les versions. Les mots de passe sont retirés&#xa0;; les noms et les adresses sont conservés.</translation>
    </message>
    <message>
        <source>The BMC returned an invalid %1</source>
        <translation>La carte IPMI a renvoyé une réponse non valide (%1)</translation>
    </message>
    <message>
        <source>system boot</source>
        <translation>démarrage du système</translation>
    </message>
    <message>
        <source>failure detected</source>
        <translation>panne détectée</translation>
    </message>
    <message>
        <source>predictive failure</source>
        <translation>panne prédictive</translation>
    </message>
    <message>
        <source>configuration error</source>
        <translation>erreur de configuration</translation>
    </message>
    <message>
        <source>OEM-specific: %1</source>
        <translation>propre au constructeur&#xa0;:&#xa0;%1</translation>
    </message>
    <message>
        <source>cleared: %1</source>
        <translation>fin d’alerte&#xa0;: %1</translation>
    </message>
    <message>
        <source>state %1 cleared (%2)</source>
        <translation>fin de l’état %1 (%2)</translation>
    </message>
    <message>
        <source>This BMC connection can only read the power state</source>
        <translation>Cet accès à la carte IPMI permet seulement de lire l’état de l’alimentation</translation>
    </message>
    <message>
        <source>This computer has no direct access to the BMC of %1</source>
        <translation>Ce poste n’a pas d’accès direct à la carte IPMI de %1</translation>
    </message>
    <message>
        <source>This computer has no access to the BMC of %1. No command was sent</source>
        <translation>Ce poste n’a pas accès à la carte IPMI de %1. Aucune commande n’a été envoyée</translation>
    </message>
    <message>
        <source>The BMC of %2 cannot be reached through %1. No command was sent</source>
        <translation>Impossible de joindre la carte IPMI de %2 via %1. Aucune commande n’a été envoyée</translation>
    </message>
    <message>
        <source>rgmanager is not running on %1</source>
        <translation>rgmanager n’est pas démarré sur %1</translation>
    </message>
    <message>
        <source>Guest %1 is still running on %2</source>
        <translation>La VM %1 est encore en marche sur %2</translation>
    </message>
    <message>
        <source>This computer cannot reach the BMC of %1, so the power-off will not be confirmed</source>
        <translation>Ce poste ne parvient pas à joindre la carte IPMI de %1&#xa0;: l’extinction du nœud ne sera pas confirmée</translation>
    </message>
    <message numerus="yes">
        <source>%n guest(s) will be shut down without failover: %1. %2 stops last, so start it first</source>
        <translation>
            <numerusform>%n VM sera arrêtée sans bascule&#xa0;: %1. %2 s’arrête en dernier et devra être démarré en premier</numerusform>
            <numerusform>%n VM seront arrêtées sans bascule&#xa0;: %1. %2 s’arrête en dernier et devra être démarré en premier</numerusform>
        </translation>
    </message>
    <message>
        <source>Check that no guest is running on either node</source>
        <translation>Vérifier qu’aucune VM n’est en marche sur l’un ou l’autre nœud</translation>
    </message>
    <message>
        <source>The power state of %1 is unknown. While both nodes are down, only this computer can query its BMC</source>
        <translation>L’état d’alimentation de %1 est inconnu. Quand les deux nœuds sont arrêtés, seul ce poste peut interroger sa carte IPMI</translation>
    </message>
    <message>
        <source>%1 is unreachable but its BMC reports power on. It is booting or hung</source>
        <translation>%1 est injoignable, mais allumé selon sa carte IPMI. Il est en cours de démarrage ou bloqué</translation>
    </message>
    <message>
        <source>The node that stopped last has the newest data and is powered on first. The other node is powered on immediately afterwards, so that it is not fenced while booting</source>
        <translation>Le nœud arrêté en dernier a les données les plus récentes et est allumé en premier. L’autre est allumé aussitôt après, pour éviter son fencing pendant le démarrage</translation>
    </message>
    <message>
        <source>Wait for %1 and %2 to form a quorate cluster</source>
        <translation>Attendre que %1 et %2 forment un cluster ayant le quorum</translation>
    </message>
    <message>
        <source>%1 does not report its fence domain</source>
        <translation>%1 n’indique pas son domaine de fencing</translation>
    </message>
    <message>
        <source>End maintenance on %1</source>
        <translation>Terminer la maintenance de %1</translation>
    </message>
    <message>
        <source>Rejoin %1 to the cluster</source>
        <translation>Réintégrer %1 dans le cluster</translation>
    </message>
    <message>
        <source>%1 is unreachable. It will join the cluster automatically when it boots</source>
        <translation>%1 est injoignable. Il rejoindra automatiquement le cluster à son démarrage</translation>
    </message>
    <message>
        <source>No other node with quorum reports the state of %1. To stop or start both nodes, use the “Whole cluster” actions</source>
        <translation>Aucun autre nœud ayant le quorum n’indique l’état de %1. Pour arrêter ou démarrer les deux nœuds, utilisez les actions «&#xa0;Tout le cluster&#xa0;»</translation>
    </message>
    <message>
        <source>%1 has left the cluster and is no longer a member</source>
        <translation>%1 a quitté le cluster et n’en est plus membre</translation>
    </message>
    <message>
        <source>These rgmanager services on %1 cannot be migrated live: %2</source>
        <translation>Ces services rgmanager de %1 ne peuvent pas être migrés à chaud&#xa0;: %2</translation>
    </message>
    <message>
        <source>No redundancy while %1 is in maintenance: the guests on %2 cannot fail over</source>
        <translation>Pas de redondance pendant la maintenance de %1&#xa0;: les VM de %2 ne peuvent pas basculer</translation>
    </message>
    <message>
        <source>%1 is already in the cluster and the fence domain, and rgmanager is running</source>
        <translation>%1 est déjà dans le cluster et le domaine de fencing, et rgmanager est démarré</translation>
    </message>
    <message>
        <source>rgmanager is already running on %1</source>
        <translation>rgmanager est déjà démarré sur %1</translation>
    </message>
    <message>
        <source>%1 is already a member of the cluster and the fence domain</source>
        <translation>%1 est déjà membre du cluster et de son domaine de fencing</translation>
    </message>
    <message numerus="yes">
        <source>%n HA guest(s) will restart on %1, with an outage: %2. Evacuate the node first to avoid this</source>
        <translation>
            <numerusform>%n VM en HA redémarrera sur %1, avec une coupure&#xa0;: %2. Évacuez d’abord le nœud pour l’éviter</numerusform>
            <numerusform>%n VM en HA redémarreront sur %1, avec une coupure&#xa0;: %2. Évacuez d’abord le nœud pour l’éviter</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n HA guest(s) on %1 will stop without failover, because no other node reports a running rgmanager: %2</source>
        <translation>
            <numerusform>%n VM en HA de %1 s’arrêtera sans bascule, car rgmanager n’est détecté sur aucun autre nœud&#xa0;: %2</numerusform>
            <numerusform>%n VM en HA de %1 s’arrêteront sans bascule, car rgmanager n’est détecté sur aucun autre nœud&#xa0;: %2</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n guest(s) on %1 will stop with the node and will not fail over: %2</source>
        <translation>
            <numerusform>%n VM de %1 s’arrêtera avec le nœud, sans bascule&#xa0;: %2</numerusform>
            <numerusform>%n VM de %1 s’arrêteront avec le nœud, sans bascule&#xa0;: %2</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n HA guest(s) may then start on %1: %2</source>
        <translation>
            <numerusform>%n VM en HA peut alors démarrer sur %1&#xa0;: %2</numerusform>
            <numerusform>%n VM en HA peuvent alors démarrer sur %1&#xa0;: %2</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>On startup, rgmanager will stop %n guest(s) running on %1 outside its control: %2</source>
        <translation>
            <numerusform>Au démarrage, rgmanager arrêtera %n VM en marche sur %1 hors de son contrôle&#xa0;: %2</numerusform>
            <numerusform>Au démarrage, rgmanager arrêtera %n VM en marche sur %1 hors de son contrôle&#xa0;: %2</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 is not active on %2</source>
        <translation>%1 ne s’exécute pas sur %2</translation>
    </message>
    <message>
        <source>%1 is still running on %2</source>
        <translation>%1 est encore en cours d’exécution sur %2</translation>
    </message>
    <message>
        <source>rgmanager still has services on %1: %2</source>
        <translation>rgmanager exécute encore des services sur %1&#xa0;: %2</translation>
    </message>
    <message>
        <source>rgmanager is still running on %1</source>
        <translation>rgmanager est encore actif sur %1</translation>
    </message>
    <message>
        <source>Shut down %1 and wait for power-off</source>
        <translation>Arrêter %1 et attendre sa mise hors tension</translation>
    </message>
    <message>
        <source>%1 is a reachable cluster member. Restart it cleanly instead</source>
        <translation>%1 est joignable et membre du cluster. Redémarrez-le plutôt proprement</translation>
    </message>
    <message>
        <source>%1 is still a member. %2 will treat it as failed and may fence it while it boots</source>
        <translation>%1 est encore membre. %2 le considérera comme en panne et risque de lancer son fencing pendant le démarrage</translation>
    </message>
    <message>
        <source>The node shuts down only if it handles ACPI power button events. acpid should be disabled on nodes that can be fenced, in which case nothing happens</source>
        <translation>Le nœud ne s’arrête que s’il gère le bouton d’alimentation ACPI. acpid devrait être désactivé sur un nœud soumis au fencing, auquel cas la commande est sans effet</translation>
    </message>
    <message>
        <source>The BMC accepted the command. The LED can only be checked on the machine itself</source>
        <translation>La carte IPMI a accepté la commande. Le voyant ne peut être vérifié que sur la machine</translation>
    </message>
    <message>
        <source>Using ipmitool on %1, because this computer cannot reach the BMC: %2</source>
        <translation>Via ipmitool sur %1, car la carte IPMI est injoignable depuis ce poste&#xa0;: %2</translation>
    </message>
    <message>
        <source>Using ipmitool on %1, because this computer is not set up for direct BMC access</source>
        <translation>Via ipmitool sur %1, car ce poste n’est pas configuré pour l’accès direct aux cartes IPMI</translation>
    </message>
    <message>
        <source>Hard reset %1</source>
        <translation>Réinitialiser %1 (reset matériel)</translation>
    </message>
    <message>
        <source>Reset %1 via its BMC</source>
        <translation>Réinitialiser %1 via sa carte IPMI</translation>
    </message>
    <message>
        <source>Request a clean shutdown of %1 via its BMC</source>
        <translation>Demander l’arrêt propre de %1 via sa carte IPMI</translation>
    </message>
    <message>
        <source>The BMC at %1 rejected the command</source>
        <translation>La carte IPMI %1 a refusé la commande</translation>
    </message>
    <message>
        <source>The node used to query the BMC is not connected</source>
        <translation>Le nœud utilisé pour interroger la carte IPMI n’est pas connecté</translation>
    </message>
    <message>
        <source>manage node maintenance, membership and shutdown</source>
        <translation>gérer la maintenance, l’appartenance au cluster et l’arrêt d’un nœud</translation>
    </message>
    <message>
        <source>expected CLUSTER, ACTION and NODE</source>
        <translation>arguments attendus&#xa0;: CLUSTER, ACTION et NODE</translation>
    </message>
    <message>
        <source>The action was cancelled before this step. Completed steps are not rolled back</source>
        <translation>L’action a été interrompue avant cette étape. Les étapes terminées ne sont pas annulées</translation>
    </message>
    <message>
        <source>The first step checks locks, devices, CPUs and free memory on %1. The migration aborts if a pre-check fails</source>
        <translation>La première étape vérifie les verrous, les périphériques, les processeurs et la mémoire libre de %1. Si un contrôle échoue, rien n’est migré</translation>
    </message>
    <message>
        <source>%1 is still running and responding</source>
        <translation>%1 est toujours en marche et joignable</translation>
    </message>
    <message>
        <source>The BMC reports that %1 is powered on. Two nodes writing to the same disks would corrupt the data</source>
        <translation>La carte IPMI indique que %1 est allumé. Deux nœuds écrivant sur les mêmes disques corrompraient les données</translation>
    </message>
    <message>
        <source>The BMC reports that %1 is powered off</source>
        <translation>La carte IPMI indique que %1 est éteint</translation>
    </message>
    <message>
        <source>The power state of %1 is unknown. Continue only if you have verified that it is powered off or unplugged. If it is still running, both nodes will write to the same disks</source>
        <translation>L’état d’alimentation de %1 est inconnu. Ne continuez qu’après avoir vérifié qu’il est éteint ou débranché. S’il est encore en marche, les deux nœuds écriront sur les mêmes disques</translation>
    </message>
    <message>
        <source>No node reports a pending fencing of %1, so there is nothing to acknowledge</source>
        <translation>Aucun nœud ne signale de fencing de %1 en attente&#xa0;: il n’y a rien à acquitter</translation>
    </message>
    <message>
        <source>%1 is waiting for quorum before fencing and cannot accept an acknowledgement yet</source>
        <translation>%1 attend le quorum pour lancer le fencing et ne peut pas encore accepter d’acquittement</translation>
    </message>
    <message>
        <source>%1 will treat %2 as fenced and recover that node&apos;s HA guests. If fencing succeeds in the meantime, no acknowledgement is sent</source>
        <translation>%1 considérera le fencing de %2 comme effectué et relancera les VM en HA de ce nœud. Si le fencing réussit entre-temps, aucun acquittement n’est envoyé</translation>
    </message>
    <message>
        <source>The fence daemon on %1 did not accept the acknowledgement within %2. Either it has already fenced %3, or the fence agent is hung</source>
        <translation>Le démon fenced de %1 n’a pas accepté l’acquittement dans le délai de %2. Soit le fencing de %3 a déjà eu lieu, soit l’agent de fencing est bloqué</translation>
    </message>
    <message>
        <source>Confirm to the fence daemon on %1 that %2 is off</source>
        <translation>Confirmer au démon fenced de %1 que %2 est éteint</translation>
    </message>
    <message>
        <source>Manually acknowledge the fencing of %1</source>
        <translation>Acquitter manuellement le fencing de %1</translation>
    </message>
    <message>
        <source>%1 already has quorum</source>
        <translation>%1 a déjà le quorum</translation>
    </message>
    <message>
        <source>The settings in %1 were written by a newer release of Binôme. Supported settings are loaded and the file is left unchanged. Changes made here are lost on exit.</source>
        <translation>Les réglages de %1 proviennent d’une version plus récente de Binôme. Les réglages reconnus sont chargés et le fichier reste inchangé. Les modifications faites ici seront perdues à la fermeture.</translation>
    </message>
    <message>
        <source>The settings in %1 are damaged, so the previous settings are used. The damaged file is kept as %2.</source>
        <translation>Les réglages de %1 sont endommagés&#xa0;: les réglages précédents sont utilisés. Le fichier endommagé est conservé sous %2.</translation>
    </message>
    <message>
        <source>The settings in %1 are damaged, so the defaults are used. The damaged file is kept as %2.</source>
        <translation>Les réglages de %1 sont endommagés&#xa0;: les valeurs par défaut sont utilisées. Le fichier endommagé est conservé sous %2.</translation>
    </message>
    <message>
        <source>expected CLUSTER, NODE and one of status, on, off, cycle, reset, soft or identify</source>
        <translation>arguments attendus&#xa0;: CLUSTER, NODE, puis status, on, off, cycle, reset, soft ou identify</translation>
    </message>
    <message>
        <source>%1 has no BMC to query</source>
        <translation>%1 n’a pas de carte IPMI à interroger</translation>
    </message>
    <message>
        <source>the mode of the preceding interface</source>
        <translation>le mode de l’interface qui précède</translation>
    </message>
    <message>
        <source>A node cannot reach its own BMC, and no other node is available</source>
        <translation>Un nœud ne peut pas joindre sa propre carte IPMI, et aucun autre nœud n’est disponible</translation>
    </message>
    <message>
        <source>A node cannot reach its own BMC, and the other node, %1, is unreachable</source>
        <translation>Un nœud ne peut pas joindre sa propre carte IPMI, et l’autre nœud, %1, est injoignable</translation>
    </message>
    <message>
        <source>The address or user name of BMC %1 in cluster.conf is not a valid ipmitool argument</source>
        <translation>L’adresse ou l’utilisateur de la carte IPMI %1 dans cluster.conf n’est pas un argument valide pour ipmitool</translation>
    </message>
    <message>
        <source>Cancellation of this step was requested</source>
        <translation>L’annulation de cette étape a été demandée</translation>
    </message>
    <message>
        <source>The acknowledgement had no effect: %1 is still waiting for a node to be fenced</source>
        <translation>L’acquittement est resté sans effet&#xa0;: %1 attend toujours le fencing d’un nœud</translation>
    </message>
    <message>
        <source>no node reports whether fencing of %1 is still pending</source>
        <translation>aucun nœud n’indique si le fencing de %1 est toujours en attente</translation>
    </message>
    <message>
        <source>no fencing is pending on %1</source>
        <translation>aucun fencing n’est en attente sur %1</translation>
    </message>
    <message>
        <source>%1 does not report its quorum state</source>
        <translation>%1 n’indique pas l’état du quorum</translation>
    </message>
    <message>
        <source>%1 has quorum (votes: %2, required: %3)</source>
        <translation>%1 a le quorum (votes&#xa0;: %2, requis&#xa0;: %3)</translation>
    </message>
    <message>
        <source>%1 has no quorum (votes: %2, required: %3)</source>
        <translation>%1 n’a pas le quorum (votes&#xa0;: %2, requis&#xa0;: %3)</translation>
    </message>
    <message>
        <source>If you cancel a qm migration before its final pass, the guest keeps running on %2. After that point, the migration to %1 can no longer be cancelled</source>
        <translation>Si vous annulez une migration qm avant sa phase finale, la VM reste sur %2. Ensuite, la migration vers %1 ne peut plus être annulée</translation>
    </message>
    <message>
        <source>%1 is locked (%2). The lock is released when its task ends. Only if no such task is running on either node, run: qm unlock %3</source>
        <translation>%1 est verrouillée (%2). Le verrou est levé à la fin de la tâche correspondante. Si, et seulement si, cette tâche n’est en cours sur aucun nœud, exécutez&#xa0;: qm unlock %3</translation>
    </message>
    <message>
        <source>%1 uses local devices on %2: %3. Remove them from the guest&apos;s hardware. A guest that requires them cannot be migrated</source>
        <translation>%1 utilise des périphériques locaux de %2&#xa0;: %3. Retirez-les de sa configuration matérielle. S’ils sont indispensables, la migration est impossible</translation>
    </message>
    <message>
        <source>%1 uses the host CPU (cpu: %2), and the nodes have different CPUs: %3, %4. Set its CPU type to kvm64 (effective at its next start), or shut it down and start it on the target node</source>
        <translation>%1 utilise le processeur de l’hôte (cpu&#xa0;: %2), mais les nœuds ont des processeurs différents&#xa0;: %3, %4. Choisissez le type kvm64 (pris en compte au prochain démarrage), ou arrêtez la VM et démarrez-la sur le nœud cible</translation>
    </message>
    <message>
        <source>%1 uses CPU type %2, and the nodes have different CPUs: %3, %4. The guest crashes if the target CPU lacks a feature of that type</source>
        <translation>%1 utilise le type de processeur %2, mais les nœuds ont des processeurs différents&#xa0;: %3, %4. La VM plantera si le processeur cible ne prend pas en charge toutes les fonctionnalités de ce type</translation>
    </message>
    <message>
        <source>%1 has %2 of free memory, but %3 is required. Migrate fewer guests, or stop one on that node</source>
        <translation>Mémoire libre insuffisante sur %1&#xa0;: %2 disponibles, %3 nécessaires. Migrez moins de VM ou arrêtez-en une sur ce nœud</translation>
    </message>
    <message>
        <source>The first step rechecks locks, devices, CPUs and memory. The migration aborts if a pre-check fails</source>
        <translation>La première étape revérifie les verrous, les périphériques, les processeurs et la mémoire. Si un contrôle échoue, rien n’est migré</translation>
    </message>
    <message>
        <source>cannot determine whether %1 is locked</source>
        <translation>impossible de déterminer si %1 est verrouillée</translation>
    </message>
    <message>
        <source>Too late to cancel: the migration of %1 had completed, and %1 is running on %2</source>
        <translation>Annulation impossible&#xa0;: la migration de %1 était déjà terminée, et %1 s’exécute sur %2</translation>
    </message>
    <message>
        <source>Migration of %1 cancelled. The guest is running on %2 only and is not locked</source>
        <translation>Migration de %1 annulée. La VM s’exécute uniquement sur %2 et n’est pas verrouillée</translation>
    </message>
    <message>
        <source>%1 is trying to fence %2. Continue only if that attempt fails. A fence device set to “reboot” may power the node back on. %1 will keep waiting for fencing to succeed, so acknowledge the fencing manually once %2 is confirmed off</source>
        <translation>%1 tente le fencing de %2. Ne continuez que si cette tentative échoue. Un équipement de fencing réglé sur «&#xa0;reboot&#xa0;» peut rallumer le nœud. %1 continuera d’attendre la réussite du fencing&#xa0;: acquittez-le manuellement une fois l’extinction de %2 confirmée</translation>
    </message>
    <message>
        <source>No console: guest %1 is not running on %2</source>
        <translation>Console indisponible&#xa0;: la VM %1 n’est pas en cours d’exécution sur %2</translation>
    </message>
    <message>
        <source>Guest %1 is no longer on %2</source>
        <translation>La VM %1 n’est plus sur %2</translation>
    </message>
    <message>
        <source>The account on %2 cannot open the console of guest %1: qm requires root</source>
        <translation>Le compte utilisé sur %2 ne peut pas ouvrir la console de la VM %1&#xa0;: qm nécessite les droits root</translation>
    </message>
    <message>
        <source>sudo on %2 requires a password to open the console of guest %1</source>
        <translation>sudo exige un mot de passe sur %2 pour ouvrir la console de la VM %1</translation>
    </message>
    <message>
        <source>The account on %2 is not allowed to open the console of guest %1</source>
        <translation>Le compte utilisé sur %2 n’est pas autorisé à ouvrir la console de la VM %1</translation>
    </message>
    <message>
        <source>Guest %1 on %2 stopped responding</source>
        <translation>La VM %1 sur %2 ne répond plus</translation>
    </message>
    <message>
        <source>QEMU refused to open the console of guest %1 on %2</source>
        <translation>QEMU a refusé d’ouvrir la console de la VM %1 sur %2</translation>
    </message>
    <message>
        <source>The console of guest %1 on %2 was closed. The guest was stopped or migrated, the VNC password was wrong, or the session was idle for 15 minutes</source>
        <translation>La console de la VM %1 sur %2 a été fermée&#xa0;: VM arrêtée ou migrée, mot de passe VNC incorrect, ou session inactive pendant 15 minutes</translation>
    </message>
    <message>
        <source>Cannot open the console of guest %1: qm was not found on %2</source>
        <translation>Impossible d’ouvrir la console de la VM %1&#xa0;: qm est introuvable sur %2</translation>
    </message>
    <message>
        <source>The console of guest %1 on %2 did not respond with the VNC protocol</source>
        <translation>La console de la VM %1 sur %2 n’a pas répondu selon le protocole VNC</translation>
    </message>
    <message>
        <source>The console of guest %1 on %2 does not support one-time passwords: qm predates Proxmox VE 3.3</source>
        <translation>La console de la VM %1 sur %2 ne prend pas en charge les mots de passe à usage unique&#xa0;: qm est antérieur à Proxmox VE 3.3</translation>
    </message>
    <message>
        <source>The response is larger than %1.</source>
        <translation>La réponse dépasse %1.</translation>
    </message>
    <message>
        <source>The response is not the expected JSON and contains no version.</source>
        <translation>La réponse n’est pas au format JSON attendu et n’indique aucune version.</translation>
    </message>
    <message>
        <source>“%1” is not a recognized version number.</source>
        <translation>«&#xa0;%1&#xa0;» n’est pas un numéro de version reconnu.</translation>
    </message>
    <message>
        <source>No update address is configured.</source>
        <translation>Aucune adresse de mise à jour n’est configurée.</translation>
    </message>
    <message>
        <source>The address must not contain a login.</source>
        <translation>L’adresse ne doit pas contenir d’identifiant.</translation>
    </message>
    <message>
        <source>The address must be a full URL starting with https://.</source>
        <translation>L’adresse doit être une URL complète commençant par https://.</translation>
    </message>
    <message>
        <source>cannot determine whether guest %1 is frozen</source>
        <translation>impossible de déterminer si le service HA de la VM %1 est gelé</translation>
    </message>
    <message>
        <source>%1 does not report its running version of %2</source>
        <translation>%1 n’indique pas la version de %2 qu’il utilise</translation>
    </message>
    <message>
        <source>%1 is already powered off. Shut down %2 to stop the rest of the cluster</source>
        <translation>%1 est déjà éteint. Arrêtez %2 pour terminer l’arrêt du cluster</translation>
    </message>
    <message>
        <source>%1 is powered off. Its fence action is “reboot”, so fencing will power the node on, possibly while someone is working on it</source>
        <translation>%1 est éteint. Son action de fencing est «&#xa0;reboot&#xa0;»&#xa0;: il sera rallumé, alors qu’une intervention est peut-être en cours</translation>
    </message>
    <message>
        <source>%1 has already left the cluster, possibly for maintenance. No fencing is pending, and anything running on the node will be stopped abruptly</source>
        <translation>%1 a déjà quitté le cluster, peut-être pour maintenance. Aucun fencing n’est en attente, et tout ce qui s’exécute sur ce nœud sera arrêté brutalement</translation>
    </message>
    <message>
        <source>The cluster cannot fence without quorum. An administrator can reset %1 through its BMC</source>
        <translation>Le cluster ne peut pas lancer de fencing sans quorum. Un administrateur peut réinitialiser %1 par sa carte IPMI</translation>
    </message>
    <message>
        <source>Not all nodes report their guests, so the result for %1 cannot be confirmed</source>
        <translation>Certains nœuds ne fournissent pas la liste de leurs VM&#xa0;: le résultat pour %1 ne pourra pas être confirmé</translation>
    </message>
    <message>
        <source>No BMC confirms that %1 is off. Before you continue, verify for yourself that the node is powered off or unplugged</source>
        <translation>Aucune carte IPMI ne confirme l’extinction de %1. Avant de continuer, vérifiez vous-même que le nœud est éteint ou débranché</translation>
    </message>
    <message>
        <source>%1 is the last running node, so all services will stop. When you restart the cluster, power on this node first</source>
        <translation>%1 est le dernier nœud en marche&#xa0;: tous les services s’arrêteront. Au redémarrage du cluster, allumez ce nœud en premier</translation>
    </message>
    <message>
        <source>the rgmanager services on %1 are unknown</source>
        <translation>les services rgmanager de %1 sont inconnus</translation>
    </message>
    <message>
        <source>Wait for %1 to boot and respond</source>
        <translation>Attendre que %1 démarre et réponde</translation>
    </message>
    <message>
        <source>No other node has quorum, so the cluster cannot fence %1; this action fences it manually. Everything still running on %1 will stop. A node that gains quorum later will fence %1 again, which powers it back on if the fence action is “reboot”</source>
        <translation>Aucun autre nœud n’a le quorum&#xa0;: le cluster ne peut pas effectuer le fencing de %1, et cette action constitue un fencing manuel. Tout ce qui s’exécute encore sur %1 sera arrêté. Un nœud qui obtiendra ensuite le quorum relancera le fencing de %1, ce qui le rallumera si l’action de fencing est «&#xa0;reboot&#xa0;»</translation>
    </message>
    <message>
        <source>No other node is running. With the quorum disk, %1 will gain quorum on its own, fence the other node and start the guests from its own copy of the data, which may be outdated. “Start the whole cluster” powers on both nodes, beginning with the one that stopped last</source>
        <translation>Aucun autre nœud n’est en marche. Avec le disque de quorum, %1 obtiendra seul le quorum, lancera le fencing de l’autre nœud et démarrera les VM sur sa propre copie des données, peut-être périmée. «&#xa0;Démarrer tout le cluster&#xa0;» allume les deux nœuds, en commençant par celui arrêté en dernier</translation>
    </message>
    <message>
        <source>data from %1</source>
        <translation>les données du %1</translation>
    </message>
    <message>
        <source>the existing data</source>
        <translation>les données existantes</translation>
    </message>
    <message>
        <source>No valid copy of %1 on %2 (%3): %4 would not start there</source>
        <translation>Aucune copie valide de %1 sur %2 (%3)&#xa0;: impossible d’y démarrer %4</translation>
    </message>
    <message>
        <source>%1 would start on %2 with %3. %4 may have written to %5 since then</source>
        <translation>%1 démarrerait sur %2 avec %3. %4 a peut-être écrit sur %5 entre-temps</translation>
    </message>
    <message>
        <source>%1 would start on %2 with %3. Later writes by %4 to %5 would be missing. Connect %5 first</source>
        <translation>%1 démarrerait sur %2 avec %3. Il manquerait les écritures effectuées ensuite par %4 sur %5. Connectez d’abord %5</translation>
    </message>
    <message>
        <source>%1 would start on %2 with %3. Later writes by %4 to %5 would be missing. If %4 rejoins, only one of the two copies can be kept</source>
        <translation>%1 démarrerait sur %2 avec %3. Il manquerait les écritures effectuées ensuite par %4 sur %5. Si %4 réintègre le cluster, une seule des deux copies pourra être conservée</translation>
    </message>
    <message>
        <source>%1 may be stored on %2, which is not in sync</source>
        <translation>Les disques de %1 sont peut-être sur %2, qui n’est pas synchronisée</translation>
    </message>
    <message>
        <source>The cluster profile %1 is damaged, so its previous version is used. The damaged file will be kept as %2.</source>
        <translation>Le profil de cluster %1 est endommagé&#xa0;: sa version précédente est utilisée. Le fichier endommagé sera conservé sous %2.</translation>
    </message>
    <message>
        <source>Interrupted. The action will stop as soon as possible and report its result. Interrupt again to exit immediately</source>
        <translation>Interruption demandée. L’action s’arrêtera dès que possible et affichera son résultat. Appuyez de nouveau sur Ctrl+C pour quitter immédiatement</translation>
    </message>
    <message>
        <source>%1 requires a value</source>
        <translation>%1 nécessite une valeur</translation>
    </message>
    <message>
        <source>The remaining node fences NODE. The command then checks that NODE leaves the cluster and either rejoins or stays off. --acknowledge confirms to the cluster that NODE is down (fence_ack_manual). Use it only when fencing is failing and you have verified that NODE is powered off.</source>
        <translation>Le nœud restant effectue le fencing de NODE. La commande vérifie ensuite que NODE quitte le cluster, puis le réintègre ou reste éteint. --acknowledge confirme au cluster que NODE est hors service (fence_ack_manual). N’utilisez cette option que si le fencing échoue, et après avoir vérifié que NODE est éteint.</translation>
    </message>
    <message>
        <source>status queries the BMC directly from this computer and with ipmitool from every other node, and shows each result. Commands are sent from this computer, or with ipmitool from the other node if that fails; the power state is read twice. A cluster member is never powered off. reset is for a hung node, soft presses the power button, and identify turns on the identification LED.</source>
        <translation>status interroge la carte IPMI directement depuis ce poste et avec ipmitool depuis chaque autre nœud, puis affiche chaque résultat. Les commandes sont envoyées depuis ce poste ou, en cas d’échec, depuis l’autre nœud avec ipmitool&#xa0;; l’état d’alimentation est lu deux fois. Un membre du cluster n’est jamais éteint. reset est destiné à un nœud figé, soft simule un appui sur le bouton d’alimentation et identify allume le voyant d’identification.</translation>
    </message>
    <message>
        <source>Migrates guests live, with rgmanager if it manages the guest and with qm otherwise. --empty migrates all guests running on NODE.</source>
        <translation>Migre les VM à chaud, avec rgmanager s’il gère la VM, sinon avec qm. --empty migre toutes les VM en marche sur NODE.</translation>
    </message>
    <message>
        <source>Lists actions, newest first, with user, reason and result. The integrity of every audit log line is verified. Exit status 1 means that a line was modified or is missing.</source>
        <translation>Liste les actions, de la plus récente à la plus ancienne, avec l’utilisateur, le motif et le résultat. L’intégrité de chaque ligne du journal d’audit est vérifiée. Le code de sortie 1 signale une ligne modifiée ou manquante.</translation>
    </message>
    <message>
        <source>--plan prints the plan without running it. --yes skips the prompts. --confirm supplies the confirmation text, which is required in addition to --yes when a plan overrides a cluster safeguard. --json prints one JSON document.</source>
        <translation>--plan affiche le plan sans l’exécuter. --yes supprime les demandes de confirmation. --confirm fournit le texte de confirmation, exigé en plus de --yes quand un plan contourne une protection du cluster. --json affiche un document JSON.</translation>
    </message>
    <message>
        <source>Not finished: the action is still in progress, or the program that started it has exited.</source>
        <translation>Non terminée&#xa0;: l’action est en cours, ou le programme qui l’exécutait s’est arrêté.</translation>
    </message>
    <message>
        <source>No actions have been run on this cluster from this computer.</source>
        <translation>Aucune action n’a été exécutée sur ce cluster depuis ce poste.</translation>
    </message>
    <message>
        <source>The host key of %1 does not match the one stored in %2. Stored: %3. Received: %4. This may be a man-in-the-middle attack, or the machine was reinstalled</source>
        <translation>La clé d’hôte de %1 ne correspond pas à celle enregistrée dans %2. Enregistrée&#xa0;: %3. Reçue&#xa0;: %4. Il peut s’agir d’une attaque par interception (man-in-the-middle) ou d’une réinstallation de la machine</translation>
    </message>
    <message>
        <source>it was running on %1, which is powered off</source>
        <translation>elle s’exécutait sur %1, qui est éteint</translation>
    </message>
    <message>
        <source>The command was sent, but its completion was not confirmed (%1). The following checks show whether it succeeded</source>
        <translation>La commande a été envoyée, mais sa fin n’a pas été confirmée (%1). Les contrôles suivants indiquent si elle a abouti</translation>
    </message>
    <message>
        <source>%1 has %2 of %3 votes: it keeps quorum without %4, but %4 stops if %1 fails</source>
        <translation>%1 a %2 des %3 votes&#xa0;: il conserve le quorum sans %4, mais %4 s’arrête si %1 tombe en panne</translation>
    </message>
    <message>
        <source>this is a no-break space: replace it with a plain space</source>
        <translation>espace insécable&#xa0;: remplacez-le par un espace ordinaire</translation>
    </message>
    <message>
        <source>a regular space, but found a no-break space</source>
        <translation>un espace ordinaire au lieu d’un espace insécable</translation>
    </message>
    <message>
        <source>cman can read it, but Proxmox VE cannot and would not distribute it to the nodes: save it as UTF-8</source>
        <translation>cman le lit, mais pas Proxmox VE, qui ne le transmettrait pas aux nœuds&#xa0;: enregistrez-le en UTF-8</translation>
    </message>
    <message>
        <source>cman(5) requires it, although cman grants quorum with one vote regardless</source>
        <translation>cman(5) l’exige, même si cman accorde de toute façon le quorum avec un vote</translation>
    </message>
    <message>
        <source>XML parsers replace this character with a space, which changes the value</source>
        <translation>les analyseurs XML remplacent ce caractère par un espace, ce qui modifie la valeur</translation>
    </message>
    <message>
        <source>milliseconds allowed to agree on membership; with two nodes, cman uses a fifth of the token timeout, from 200 to 2000</source>
        <translation>délai, en millisecondes, pour établir la liste des membres&#xa0;; à deux nœuds, cman utilise un cinquième du délai du token, entre 200 et 2000</translation>
    </message>
    <message>
        <source>the end of the input (the output of a second command starts here)</source>
        <translation>la fin de l’entrée (la sortie d’une seconde commande commence ici)</translation>
    </message>
    <message>
        <source>qdiskd starts, but recommends %1 ms</source>
        <translation>qdiskd démarre, mais recommande %1 ms</translation>
    </message>
    <message>
        <source>qdiskd reads it as 0 and immediately declares every node dead</source>
        <translation>qdiskd interprète cette valeur comme 0 et déclare aussitôt tous les nœuds en panne</translation>
    </message>
    <message>
        <source>qdiskd reads it as 0 or as the minimum allowed</source>
        <translation>qdiskd interprète cette valeur comme 0 ou comme le minimum autorisé</translation>
    </message>
    <message>
        <source>qdiskd then disables master_wins</source>
        <translation>qdiskd désactive alors master_wins</translation>
    </message>
    <message>
        <source>check in clustat that both nodes are online: after activation, 2 of 3 votes are required and the disk does not vote yet</source>
        <translation>vérifier dans clustat que les deux nœuds sont en ligne&#xa0;: dès l’activation, il faut 2 votes sur 3, et le disque ne vote pas encore</translation>
    </message>
    <message>
        <source>start the quorum disk daemon on each node with qdiskd -Q</source>
        <translation>démarrer le démon du disque de quorum sur chaque nœud avec qdiskd -Q</translation>
    </message>
    <message>
        <source>the file is encoded in UTF-16</source>
        <translation>le fichier est encodé en UTF-16</translation>
    </message>
    <message>
        <source>the token timeout (%1 ms) leaves a margin of less than one interval over the %2 ms that the quorum disk requires</source>
        <translation>le délai du token (%1 ms) laisse une marge inférieure à un intervalle par rapport aux %2 ms nécessaires au disque de quorum</translation>
    </message>
    <message>
        <source>the token timeout of %1 ms must exceed the %2 ms that the quorum disk requires: interval %3 s × (tko %4 + master_wait %5 + upgrade_wait %6)</source>
        <translation>le délai du token (%1 ms) doit dépasser les %2 ms nécessaires au disque de quorum&#xa0;: intervalle %3 s × (tko %4 + master_wait %5 + upgrade_wait %6)</translation>
    </message>
    <message>
        <source>the value of “%1” spans two lines, possibly from a terminal copy and paste</source>
        <translation>la valeur de «&#xa0;%1&#xa0;» s’étend sur deux lignes, peut-être à la suite d’un copier-coller depuis un terminal</translation>
    </message>
    <message>
        <source>unexpected text: the file must begin with “%1”</source>
        <translation>texte inattendu&#xa0;: le fichier doit commencer par «&#xa0;%1&#xa0;»</translation>
    </message>
    <message>
        <source>the file is not UTF-8 (possibly ISO 8859-1): save it as UTF-8</source>
        <translation>le fichier n’est pas en UTF-8 (peut-être en ISO 8859-1)&#xa0;: enregistrez-le en UTF-8</translation>
    </message>
    <message>
        <source>this line appears truncated at column %1, possibly from a terminal copy and paste</source>
        <translation>cette ligne semble tronquée à la colonne %1, peut-être à la suite d’un copier-coller depuis un terminal</translation>
    </message>
    <message>
        <source>if this device fails, fencing fails and the guests stay down until an administrator intervenes</source>
        <translation>si cet équipement tombe en panne, le fencing échoue et les VM restent arrêtées jusqu’à une intervention manuelle</translation>
    </message>
    <message>
        <source>data has changed on both nodes. Discarding the copy on %1 loses %2; discarding the copy on %3 loses %4</source>
        <translation>les données ont changé sur les deux nœuds. Écraser la copie de %1 fait perdre %2&#xa0;; écraser celle de %3 fait perdre %4</translation>
    </message>
    <message>
        <source>two instances are running and no migration is in progress</source>
        <translation>deux instances sont actives alors qu’aucune migration n’est en cours</translation>
    </message>
    <message>
        <source>Guest %1 is running on both %2 and %3: both instances write to its disk</source>
        <translation>La VM %1 s’exécute à la fois sur %2 et sur %3&#xa0;: les deux instances écrivent sur son disque</translation>
    </message>
    <message>
        <source>Stop the guest on one node immediately</source>
        <translation>Arrêtez immédiatement la VM sur l’un des nœuds</translation>
    </message>
    <message>
        <source>%1 is powered off. Power it on, or force quorum on %2</source>
        <translation>%1 est éteint. Allumez-le, ou forcez le quorum sur %2</translation>
    </message>
    <message numerus="yes">
        <source>%1 cannot fence %2: %n guest(s) down (%3) until %2 is confirmed off</source>
        <translation>
            <numerusform>%1 ne peut pas effectuer le fencing de %2&#xa0;: %n VM à l’arrêt (%3) tant que l’extinction de %2 n’est pas confirmée</numerusform>
            <numerusform>%1 ne peut pas effectuer le fencing de %2&#xa0;: %n VM à l’arrêt (%3) tant que l’extinction de %2 n’est pas confirmée</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 cannot fence %2: HA is blocked until %2 is confirmed off</source>
        <translation>Fencing de %2 par %1 impossible&#xa0;: la HA est bloquée tant que l’arrêt de %2 n’est pas confirmé</translation>
    </message>
    <message>
        <source>The BMC reports that %2 is powered off. Acknowledge the fencing</source>
        <translation>%2 est éteint selon sa carte IPMI. Acquittez le fencing</translation>
    </message>
    <message>
        <source>Make sure that %2 is powered off, then acknowledge the fencing</source>
        <translation>Assurez-vous que %2 est hors tension, puis acquittez le fencing</translation>
    </message>
    <message numerus="yes">
        <source>%2 unreachable, %1 is fencing it; %n guest(s) down (%3)</source>
        <translation>
            <numerusform>%2 injoignable, fencing en cours par %1&#xa0;; %n VM à l’arrêt (%3)</numerusform>
            <numerusform>%2 injoignable, fencing en cours par %1&#xa0;; %n VM à l’arrêt (%3)</numerusform>
        </translation>
    </message>
    <message>
        <source>%2 unreachable, %1 is fencing it</source>
        <translation>%2 injoignable, fencing en cours par %1</translation>
    </message>
    <message>
        <source>Restart on %1 expected at about %2</source>
        <translation>Redémarrage sur %1 prévu vers %2</translation>
    </message>
    <message numerus="yes">
        <source>%2 was fenced; %n guest(s) starting on %1 (%3)</source>
        <translation>
            <numerusform>Fencing de %2 effectué&#xa0;: %n VM démarre sur %1 (%3)</numerusform>
            <numerusform>Fencing de %2 effectué&#xa0;: %n VM démarrent sur %1 (%3)</numerusform>
        </translation>
    </message>
    <message>
        <source>No redundancy: %2 is offline, running on %1 only</source>
        <translation>Mode dégradé&#xa0;: %2 hors cluster, seul %1 est en service</translation>
    </message>
    <message>
        <source>The node is powered off. Find the cause, then power it on</source>
        <translation>Le nœud est éteint. Identifiez la cause, puis allumez-le</translation>
    </message>
    <message>
        <source>If it has failed, %1 will detect this at about %2 and try to fence it</source>
        <translation>Si le nœud est en panne, %1 le détectera vers %2 et tentera un fencing</translation>
    </message>
    <message>
        <source>%1 is not replicating and both nodes write to it: the copies are diverging</source>
        <translation>%1 n’est plus répliquée et les deux nœuds y écrivent&#xa0;: les copies divergent</translation>
    </message>
    <message>
        <source>Stop the guests that use this resource on one of the nodes. New writes on that node will be lost during the repair</source>
        <translation>Sur l’un des nœuds, arrêtez les VM qui utilisent cette ressource. Les nouvelles écritures de ce nœud seront perdues lors de la réparation</translation>
    </message>
    <message>
        <source>No redundancy: %1 down, only %2 up</source>
        <translation>Mode dégradé&#xa0;: %1 en panne, seul %2 en service</translation>
    </message>
    <message>
        <source>%1 is almost in sync</source>
        <translation>%1 est presque synchronisé</translation>
    </message>
    <message>
        <source>link lost in dual-primary: the nodes will not reconnect automatically</source>
        <translation>lien coupé en double primaire&#xa0;: les nœuds ne se reconnecteront pas automatiquement</translation>
    </message>
    <message>
        <source>%1 out of sync, not replicating</source>
        <translation>écart de %1, réplication arrêtée</translation>
    </message>
    <message>
        <source>verifying, %1 out of sync so far</source>
        <translation>vérification en cours, écart de %1 pour l’instant</translation>
    </message>
    <message>
        <source>%1 is no longer fencing %2</source>
        <translation>le fencing de %2 par %1 a pris fin</translation>
    </message>
    <message>
        <source>also affected: %1</source>
        <translation>concerne aussi&#xa0;: %1</translation>
    </message>
    <message>
        <source>pmxcfs does not report the guest states on %1</source>
        <translation>pmxcfs n’indique pas l’état des VM de %1</translation>
    </message>
    <message>
        <source>%1 cannot leave the fence domain because cluster locks are still in use</source>
        <translation>%1 ne peut pas quitter le domaine de fencing, car des verrous du cluster sont encore utilisés</translation>
    </message>
    <message>
        <source>%1 is shut down and stays off until its service is enabled again, or the cluster loses and regains quorum</source>
        <translation>%1 est arrêtée et le restera jusqu’à la réactivation de son service, ou jusqu’à ce que le cluster perde puis retrouve le quorum</translation>
    </message>
    <message>
        <source>%1 has the local volume %2, unused or held by a snapshot. qm cannot migrate the guest live until that volume is deleted</source>
        <translation>%1 a un volume local, %2, inutilisé ou lié à un snapshot. qm ne peut pas migrer la VM à chaud tant que ce volume n’est pas supprimé</translation>
    </message>
    <message numerus="yes">
        <source>%n HA guest(s) on %1 will stop immediately and restart on another node: %2</source>
        <translation>
            <numerusform>%n VM en HA de %1 s’arrêtera immédiatement et redémarrera sur un autre nœud&#xa0;: %2</numerusform>
            <numerusform>%n VM en HA de %1 s’arrêteront immédiatement et redémarreront sur un autre nœud&#xa0;: %2</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n guest(s) on %1 will stop immediately and will not fail over: %2</source>
        <translation>
            <numerusform>%n VM de %1 s’arrêtera immédiatement, sans bascule&#xa0;: %2</numerusform>
            <numerusform>%n VM de %1 s’arrêteront immédiatement, sans bascule&#xa0;: %2</numerusform>
        </translation>
    </message>
    <message>
        <source>Disk %1 of %2 is specified by path (%3). qm only migrates disks that belong to a storage</source>
        <translation>Le disque %1 de %2 est désigné par un chemin (%3). qm ne migre que les disques appartenant à un stockage</translation>
    </message>
    <message>
        <source>Storage %1 of %2 is not marked as shared, so qm treats its disks as local. Run: pvesm set %1 --shared 1</source>
        <translation>Le stockage %1 de %2 n’est pas marqué comme partagé&#xa0;: qm considère ses disques comme locaux. Exécutez&#xa0;: pvesm set %1 --shared 1</translation>
    </message>
    <message>
        <source>Quorum would be lost and all HA guests stopped: this file requires %1 votes and %2 has %3. Bring the missing node or the quorum disk back first</source>
        <translation>Le quorum serait perdu et toutes les VM en HA arrêtées&#xa0;: ce fichier exige %1 votes et %2 en a %3. Rétablissez d’abord le nœud manquant ou le disque de quorum</translation>
    </message>
    <message>
        <source>migrated in %1</source>
        <translation>migrée en %1</translation>
    </message>
    <message>
        <source>migrated in %1, downtime %2</source>
        <translation>migrée en %1, interruption de %2</translation>
    </message>
    <message>
        <source>rgmanager disabled the service but could not stop it completely; a process may remain</source>
        <translation>rgmanager a désactivé le service sans pouvoir l’arrêter complètement&#xa0;; un processus peut subsister</translation>
    </message>
    <message>
        <source>If a guest has not shut down after 75 s, rgmanager will force it to stop and unsaved data will be lost</source>
        <translation>Si une VM ne s’est pas arrêtée au bout de 75 s, rgmanager forcera son arrêt et les données non enregistrées seront perdues</translation>
    </message>
    <message>
        <source>replace this curly quotation mark with a straight one</source>
        <translation>remplacez ce guillemet typographique par un guillemet droit</translation>
    </message>
    <message>
        <source>%1 accepts only %2, which Binôme does not support. Allow keys or passwords in its sshd_config</source>
        <translation>%1 n’accepte que %2, que Binôme ne prend pas en charge. Autorisez les clés ou les mots de passe dans son sshd_config</translation>
    </message>
    <message>
        <source>Login to %1 as %2 failed. Tried: %3. Accepted methods: %4. Choose another key file, or add this key to ~/.ssh/authorized_keys on the server</source>
        <translation>Échec de l’authentification de %2 sur %1. Tentatives&#xa0;: %3. Méthodes acceptées&#xa0;: %4. Choisissez un autre fichier de clé ou ajoutez cette clé à ~/.ssh/authorized_keys sur le serveur</translation>
    </message>
    <message>
        <source>Login to %1 as %2 failed. Tried: %3. Accepted methods: %4. Check the user name, and that sshd allows this login method (PermitRootLogin)</source>
        <translation>Échec de l’authentification de %2 sur %1. Tentatives&#xa0;: %3. Méthodes acceptées&#xa0;: %4. Vérifiez le nom d’utilisateur et assurez-vous que sshd autorise cette méthode (PermitRootLogin)</translation>
    </message>
    <message>
        <source>Login to %1 as %2 failed after too many attempts. Tried: %3. Accepted methods: %4. Choose a key file for this machine so that it is offered first</source>
        <translation>Échec de l’authentification de %2 sur %1 après trop d’essais. Tentatives&#xa0;: %3. Méthodes acceptées&#xa0;: %4. Choisissez le fichier de clé de cette machine pour qu’il soit proposé en premier</translation>
    </message>
    <message>
        <source>Login to %1 as %2 failed. Tried: %3. Accepted methods: %4. The server accepts RSA keys only with legacy algorithms. Allow legacy algorithms for this machine</source>
        <translation>Échec de l’authentification de %2 sur %1. Tentatives&#xa0;: %3. Méthodes acceptées&#xa0;: %4. Le serveur n’accepte les clés RSA qu’avec des algorithmes obsolètes. Autorisez les algorithmes obsolètes pour cette machine</translation>
    </message>
    <message>
        <source>The command is still running on %1 despite a request to terminate</source>
        <translation>La commande est toujours en cours sur %1 malgré la demande d’arrêt</translation>
    </message>
    <message>
        <source>No local socket is available to reach %1 through its jump host</source>
        <translation>Aucun socket local n’est disponible pour joindre %1 via son hôte de rebond</translation>
    </message>
    <message>
        <source>Timed out after %2 while opening a session on %1. No command was sent</source>
        <translation>Délai de %2 dépassé à l’ouverture d’une session sur %1. Aucune commande n’a été envoyée</translation>
    </message>
    <message>
        <source>Too many sessions are open on %1. Close one of its logs or consoles, then try again</source>
        <translation>Trop de sessions sont ouvertes sur %1. Fermez un de ses journaux ou une de ses consoles, puis réessayez</translation>
    </message>
    <message>
        <source>Failure scenarios:</source>
        <translation>Scénarios de panne&#xa0;:</translation>
    </message>
    <message>
        <source>predictions require a two-node cluster</source>
        <translation>les prévisions exigent un cluster à deux nœuds</translation>
    </message>
    <message>
        <source>%1 is not in the cluster and cannot start guests</source>
        <translation>%1 n’est pas dans le cluster et ne peut démarrer aucune VM</translation>
    </message>
    <message>
        <source>%1 is already down, so no node can take over</source>
        <translation>%1 est déjà hors service&#xa0;: aucun nœud ne peut prendre le relais</translation>
    </message>
    <message>
        <source>node %1 is unreachable</source>
        <translation>le nœud %1 est injoignable</translation>
    </message>
    <message>
        <source>%1 has not reported its running guests</source>
        <translation>%1 n’a pas fourni la liste de ses VM en marche</translation>
    </message>
    <message>
        <source>down until an administrator intervenes</source>
        <translation>à l’arrêt jusqu’à l’intervention d’un administrateur</translation>
    </message>
    <message>
        <source>down until quorum is restored</source>
        <translation>à l’arrêt jusqu’au retour du quorum</translation>
    </message>
    <message>
        <source>down until %1 is confirmed off</source>
        <translation>à l’arrêt tant que l’extinction de %1 n’est pas confirmée</translation>
    </message>
    <message>
        <source>fencing of %1 is not verified</source>
        <translation>le fencing de %1 n’est pas vérifié</translation>
    </message>
    <message>
        <source>no outage, but %1 could not be fenced</source>
        <translation>aucune coupure, mais le fencing de %1 serait impossible</translation>
    </message>
    <message>
        <source>%1 loses power</source>
        <translation>coupure électrique de %1</translation>
    </message>
    <message>
        <source>replication link down</source>
        <translation>lien de réplication coupé</translation>
    </message>
    <message>
        <source>BMC of %1 down</source>
        <translation>carte IPMI de %1 en panne</translation>
    </message>
    <message>
        <source>unknown: %1</source>
        <translation>inconnu&#xa0;: %1</translation>
    </message>
    <message>
        <source>access from %1 to the BMC of %2 was last tested %3 ago</source>
        <translation>l’accès de %1 à la carte IPMI de %2 a été testé il y a %3</translation>
    </message>
    <message>
        <source>the data from %1 is %2 old</source>
        <translation>les données de %1 datent de %2</translation>
    </message>
    <message>
        <source>the data from %1 has no timestamp</source>
        <translation>les données de %1 ne sont pas horodatées</translation>
    </message>
    <message>
        <source>No failover if %2 fails: %1</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>Pas de bascule si %2 tombe en panne&#xa0;: %1</translation>
    </message>
    <message>
        <source>Replication link failure not tolerated: %1</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>Panne du lien de réplication non tolérée&#xa0;: %1</translation>
    </message>
    <message>
        <source>BMC failure on %2 not tolerated: %1</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>Panne de la carte IPMI de %2 non tolérée&#xa0;: %1</translation>
    </message>
    <message>
        <source>%1 is not in the fence domain and cannot fence</source>
        <translation>%1 n’est pas dans le domaine de fencing et ne peut pas lancer de fencing</translation>
    </message>
    <message>
        <source>%1 has not reported its fence domain membership</source>
        <translation>%1 n’a pas indiqué son appartenance au domaine de fencing</translation>
    </message>
    <message>
        <source>%1 is waiting for a fencing operation to finish</source>
        <translation>%1 attend la fin d’une opération de fencing</translation>
    </message>
    <message>
        <source>%2 is not in the fence domain and will not be fenced</source>
        <translation>%2 n’est pas dans le domaine de fencing&#xa0;: son fencing n’aura pas lieu</translation>
    </message>
    <message>
        <source>not all fence devices of %2 are verified</source>
        <translation>les équipements de fencing de %2 ne sont pas tous vérifiés</translation>
    </message>
    <message>
        <source>without quorum, %1 cannot fence and stops its HA guests</source>
        <translation>sans quorum, %1 ne peut pas lancer de fencing et arrête ses VM en HA</translation>
    </message>
    <message>
        <source>the second fence method of %2 is not verified</source>
        <translation>la deuxième méthode de fencing de %2 n’est pas vérifiée</translation>
    </message>
    <message>
        <source>%1 cannot fence %2, whose BMC is not responding, and waits for manual confirmation that %2 is off</source>
        <translation>%1 ne peut pas effectuer le fencing de %2, dont la carte IPMI ne répond pas, et attend la confirmation manuelle de l’extinction de %2</translation>
    </message>
    <message>
        <source>access from %1 to the BMC of %2 is not verified</source>
        <translation>l’accès de %1 à la carte IPMI de %2 n’est pas vérifié</translation>
    </message>
    <message>
        <source>%1 has not reported the status of rgmanager</source>
        <translation>%1 n’a pas indiqué l’état de rgmanager</translation>
    </message>
    <message>
        <source>both nodes keep running, but the copies of %1 diverge; the split brain needs a manual repair</source>
        <translation>les deux nœuds restent en service, mais les copies de %1 divergent&#xa0;; le split-brain devra être réparé manuellement</translation>
    </message>
    <message>
        <source>both nodes keep running, and %1 resyncs when the link is restored</source>
        <translation>les deux nœuds restent en service&#xa0;; resynchronisation de %1 au retour du lien</translation>
    </message>
    <message>
        <source>%2 has not reported the state of %1</source>
        <translation>%2 n’a pas indiqué l’état de %1</translation>
    </message>
    <message>
        <source>%1 is %2 on %3: no guest can start from it</source>
        <translation>%1 est à l’état %2 sur %3&#xa0;: aucune VM ne peut démarrer sur cette ressource</translation>
    </message>
    <message>
        <source>restart on %1 with data from %2</source>
        <translation>redémarrage sur %1 avec les données du %2</translation>
    </message>
    <message>
        <source>drive %1 is on local storage: %2</source>
        <translation>le disque %1 est sur un stockage local&#xa0;: %2</translation>
    </message>
    <message>
        <source>volume group %1 might not be shared by both nodes</source>
        <translation>le groupe de volumes %1 n’est peut-être pas partagé par les deux nœuds</translation>
    </message>
    <message>
        <source>storage not identified</source>
        <translation>stockage non identifié</translation>
    </message>
    <message>
        <source>%1 has enough memory for these guests</source>
        <translation>%1 a assez de mémoire pour ces VM</translation>
    </message>
    <message>
        <source>%1 has %2 of free memory; %3 required</source>
        <translation>%1 a %2 de mémoire libre, il en faut %3</translation>
    </message>
    <message>
        <source>the quorum server %1 is unreachable</source>
        <translation>le serveur de quorum %1 est injoignable</translation>
    </message>
    <message>
        <source>Guest %1 is now running on %2 only. Plan the repair again.</source>
        <translation>La VM %1 ne s’exécute plus que sur %2. Relancez la réparation.</translation>
    </message>
    <message>
        <source>Kill the process of guest %1</source>
        <translation>Arrêter de force le processus de la VM %1</translation>
    </message>
    <message>
        <source>If the quorum disk fails during this time, %1 loses quorum and its HA guests stop</source>
        <translation>Si le disque de quorum tombe en panne pendant ce temps, %1 perd le quorum et ses VM en HA s’arrêtent</translation>
    </message>
    <message>
        <source>fence race: both nodes keep quorum and fence each other; the faster one survives</source>
        <translation>fencing mutuel&#xa0;: les deux nœuds gardent le quorum et chacun tente d’éteindre l’autre&#xa0;; le plus rapide survit</translation>
    </message>
    <message>
        <source>the surviving node cannot be predicted</source>
        <translation>impossible de prévoir quel nœud survivra</translation>
    </message>
    <message>
        <source>running, but unreachable without a network</source>
        <translation>en marche, mais injoignable faute de réseau</translation>
    </message>
    <message>
        <source>%1 loses its network</source>
        <translation>perte du réseau sur %1</translation>
    </message>
    <message>
        <source>No failover if %2 loses its network: %1</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>Pas de bascule si %2 perd son réseau&#xa0;: %1</translation>
    </message>
    <message>
        <source>failover is ready again</source>
        <translation>la bascule est de nouveau assurée</translation>
    </message>
    <message>
        <source>its failover domain excludes %1</source>
        <translation>son domaine de bascule exclut %1</translation>
    </message>
    <message>
        <source>exclusive: it cannot share a node with %1</source>
        <translation>service exclusif&#xa0;: ne peut pas partager un nœud avec %1</translation>
    </message>
    <message>
        <source>depends on start order: it cannot share a node with %1 (exclusive)</source>
        <translation>dépend de l’ordre de démarrage&#xa0;: ne peut pas partager un nœud avec %1 (service exclusif)</translation>
    </message>
    <message>
        <source>%1 reports that %2 has been a member since %3</source>
        <translation>%1 indique que %2 est membre depuis %3</translation>
    </message>
    <message>
        <source>%1 reports that %2 is not a cluster member</source>
        <translation>%1 indique que %2 n’est pas membre du cluster</translation>
    </message>
    <message>
        <source>%2 still lists %1 as a member</source>
        <translation>%1 est encore membre du cluster selon %2</translation>
    </message>
    <message>
        <source>%2 does not list %1 as a member yet</source>
        <translation>%1 n’est pas encore membre du cluster selon %2</translation>
    </message>
    <message>
        <source>The BMC of %1 is not responding</source>
        <translation>La carte IPMI de %1 ne répond pas</translation>
    </message>
    <message>
        <source>The BMC of %1 still reports power off</source>
        <translation>La carte IPMI indique que %1 est toujours éteint</translation>
    </message>
    <message>
        <source>The BMC of %1 still reports power on</source>
        <translation>La carte IPMI indique que %1 est toujours allumé</translation>
    </message>
    <message>
        <source>The BMC does not report %1 as powered off. Nothing was changed</source>
        <translation>La carte IPMI n’indique pas que %1 est éteint. Rien n’a été modifié</translation>
    </message>
    <message>
        <source>%1 is the only member and has no quorum. Force quorum on it first</source>
        <translation>%1 est le seul membre et n’a pas le quorum. Forcez d’abord le quorum sur ce nœud</translation>
    </message>
    <message>
        <source>Force quorum on %1</source>
        <translation>Forcer le quorum sur %1</translation>
    </message>
    <message>
        <source>Turn on the locator LED of %1</source>
        <translation>Allumer le voyant d’identification de %1</translation>
    </message>
    <message>
        <source>manage a DRBD resource on one node</source>
        <translation>gérer une ressource DRBD sur un nœud</translation>
    </message>
    <message>
        <source>ACTION is connect, disconnect, pause-sync, resume-sync, verify, repair (after a verify, copy the out-of-sync blocks to NODE), invalidate (discard the copy on NODE and resync it in full), primary, secondary, attach, detach, adjust or rate. rate sets the resync rate to KIB per second until the next adjust; without KIB, it restores the configured rate.</source>
        <translation>ACTION vaut connect, disconnect, pause-sync, resume-sync, verify, repair (après un verify, copier vers NODE les blocs désynchronisés), invalidate (abandonner la copie de NODE et la resynchroniser entièrement), primary, secondary, attach, detach, adjust ou rate. rate fixe le débit de resynchronisation à KIB par seconde jusqu’au prochain adjust&#xa0;; sans KIB, il rétablit le débit configuré.</translation>
    </message>
    <message>
        <source>expected CLUSTER, ACTION, RESOURCE and NODE</source>
        <translation>arguments attendus&#xa0;: CLUSTER, ACTION, RESOURCE et NODE</translation>
    </message>
    <message>
        <source>“%1” is not a valid rate in KiB/s</source>
        <translation>«&#xa0;%1&#xa0;» n’est pas un débit valide en Kio/s</translation>
    </message>
    <message>
        <source>corosync-qdevice is not running on %1, so the node has no QDevice vote</source>
        <translation>corosync-qdevice n’est pas actif sur %1&#xa0;: ce nœud n’a pas le vote du QDevice</translation>
    </message>
    <message>
        <source>corosync-qdevice is not responding on %1, so the node has no QDevice vote</source>
        <translation>corosync-qdevice ne répond pas sur %1&#xa0;: ce nœud n’a pas le vote du QDevice</translation>
    </message>
    <message>
        <source>Cluster link %1 is down from %2 to %3. The cluster is using the remaining links</source>
        <translation>Le lien %1 du cluster est coupé de %2 vers %3. Le cluster utilise les autres liens</translation>
    </message>
    <message>
        <source>The fence device %1 failed on %2. Fencing of its target node may fail</source>
        <translation>L’équipement de fencing %1 a échoué sur %2. Le fencing du nœud cible risque d’échouer</translation>
    </message>
    <message>
        <source>Fencing of %1 was confirmed manually, not by a fence device</source>
        <translation>Le fencing de %1 a été confirmé manuellement, et non par un équipement de fencing</translation>
    </message>
    <message>
        <source>%1 is managed by HA, which would undo this action. Enable or disable its HA service instead</source>
        <translation>%1 est gérée par la HA, qui annulerait cette action. Activez ou désactivez plutôt son service HA</translation>
    </message>
    <message>
        <source>Not supported on this cluster type</source>
        <translation>Non disponible sur ce type de cluster</translation>
    </message>
    <message>
        <source>Start %1 through the HA manager</source>
        <translation>Démarrer %1 via le gestionnaire HA</translation>
    </message>
    <message>
        <source>Shut down %1 through the HA manager</source>
        <translation>Arrêter %1 via le gestionnaire HA</translation>
    </message>
    <message>
        <source>%1 is %2. Only a started guest can be moved</source>
        <translation>%1 est à l’état «&#xa0;%2&#xa0;». Seule une VM démarrée peut être déplacée</translation>
    </message>
    <message>
        <source>Migrate %1 to %2 through the HA manager</source>
        <translation>Migrer %1 vers %2 via le gestionnaire HA</translation>
    </message>
    <message>
        <source>Stop %1 and start it on %2 through the HA manager</source>
        <translation>Arrêter %1 puis la démarrer sur %2 via le gestionnaire HA</translation>
    </message>
    <message>
        <source>Clear the HA error state of %1</source>
        <translation>Effacer l’état d’erreur HA de %1</translation>
    </message>
    <message>
        <source>%1 is frozen because HA is disarmed or its node is rebooting</source>
        <translation>Le service HA de %1 est gelé, car la HA est désarmée ou son nœud redémarre</translation>
    </message>
    <message>
        <source>No redundancy during standby: if %1 fails, no resources will start on %2</source>
        <translation>Pas de redondance pendant le standby&#xa0;: en cas de panne de %1, aucune ressource ne démarre sur %2</translation>
    </message>
    <message>
        <source>The HA manager does not list %1. Nodes are listed only after at least one guest is under HA</source>
        <translation>Le gestionnaire HA ne répertorie pas %1. Les nœuds n’y figurent que si au moins une VM est en HA</translation>
    </message>
    <message>
        <source>%1 is already in maintenance</source>
        <translation>%1 est déjà en maintenance</translation>
    </message>
    <message>
        <source>Move all HA guests off %1</source>
        <translation>Évacuer les VM en HA de %1</translation>
    </message>
    <message>
        <source>Allow HA guests on %1 again</source>
        <translation>Autoriser de nouveau les VM en HA sur %1</translation>
    </message>
    <message>
        <source>%1 reports %2</source>
        <translation>%1 indique «&#xa0;%2&#xa0;»</translation>
    </message>
    <message>
        <source>%1 has no quorum (%2 of %3 votes): %4</source>
        <translation>%1 n’a pas le quorum (votes&#xa0;: %2 sur %3)&#xa0;: %4</translation>
    </message>
    <message>
        <source>The node will resume operation when it reconnects to %1 or the quorum server</source>
        <translation>Le nœud reprendra son activité dès sa reconnexion à %1 ou au serveur de quorum</translation>
    </message>
    <message numerus="yes">
        <source>%1 unreachable; %n guest(s) down (%2) until its watchdog expires</source>
        <translation>
            <numerusform>%1 injoignable&#xa0;; %n VM à l’arrêt (%2) jusqu’à l’expiration de son watchdog</numerusform>
            <numerusform>%1 injoignable&#xa0;; %n VM à l’arrêt (%2) jusqu’à l’expiration de son watchdog</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>HA failed to recover %n guest(s) (%1): down until the HA state is reset</source>
        <translation>
            <numerusform>La HA n’a pas pu relancer %n VM (%1)&#xa0;: arrêt jusqu’à la réinitialisation de l’état HA</numerusform>
            <numerusform>La HA n’a pas pu relancer %n VM (%1)&#xa0;: arrêt jusqu’à la réinitialisation de l’état HA</numerusform>
        </translation>
    </message>
    <message>
        <source>HA is disarmed. Guests are not monitored or recovered until it is armed again</source>
        <translation>La HA est désarmée. Les VM ne sont ni surveillées ni relancées jusqu’à son réarmement</translation>
    </message>
    <message>
        <source>%1 is in maintenance, which persists across reboots. No HA guest starts there until maintenance is ended</source>
        <translation>%1 est en maintenance, y compris après un redémarrage. Aucune VM en HA n’y démarre avant la fin de la maintenance</translation>
    </message>
    <message>
        <source>a node with HA guests self-fences after one minute, and /etc/pve is read-only</source>
        <translation>un nœud hébergeant des VM en HA est réinitialisé par son watchdog au bout d’une minute, et /etc/pve est en lecture seule</translation>
    </message>
    <message>
        <source>without quorum, %1 self-fences after one minute if it has HA guests</source>
        <translation>sans quorum, %1 est réinitialisé par son watchdog au bout d’une minute s’il héberge des VM en HA</translation>
    </message>
    <message>
        <source>the HA manager has not reported its status</source>
        <translation>le gestionnaire HA n’a pas indiqué son état</translation>
    </message>
    <message>
        <source>HA is disarmed: guests will not fail over</source>
        <translation>la HA est désarmée&#xa0;: aucune bascule n’aura lieu</translation>
    </message>
    <message>
        <source>%1 waits for the watchdog of %2 to expire</source>
        <translation>%1 attend l’expiration du watchdog de %2</translation>
    </message>
    <message>
        <source>the guest is frozen, so %1 will not recover it</source>
        <translation>service HA gelé&#xa0;: %1 ne relancera pas la VM</translation>
    </message>
    <message>
        <source>%1 is in maintenance and cannot start guests</source>
        <translation>%1 est en maintenance et ne peut démarrer aucune VM</translation>
    </message>
    <message>
        <source>unexpected “}”: no section is open</source>
        <translation>«&#xa0;}&#xa0;» inattendue&#xa0;: aucune section n’est ouverte</translation>
    </message>
    <message>
        <source>“}” to close the section %1</source>
        <translation>«&#xa0;}&#xa0;» pour fermer la section %1</translation>
    </message>
    <message>
        <source>corosync is not responding on %1</source>
        <translation>corosync ne répond pas sur %1</translation>
    </message>
    <message>
        <source>Cannot read corosync.conf on %1</source>
        <translation>Impossible de lire corosync.conf sur %1</translation>
    </message>
    <message>
        <source>Stop %1 through Pacemaker</source>
        <translation>Arrêter %1 via Pacemaker</translation>
    </message>
    <message>
        <source>Start %1 through Pacemaker</source>
        <translation>Démarrer %1 via Pacemaker</translation>
    </message>
    <message>
        <source>Move %1 through Pacemaker</source>
        <translation>Déplacer %1 via Pacemaker</translation>
    </message>
    <message>
        <source>Clean up the failures of %1</source>
        <translation>Effacer les échecs de %1 (cleanup)</translation>
    </message>
    <message>
        <source>No quorate node reports a Pacemaker status</source>
        <translation>Aucun nœud ayant le quorum ne renvoie l’état de Pacemaker</translation>
    </message>
    <message>
        <source>%1 is unmanaged, so Pacemaker does not act on it</source>
        <translation>%1 n’est pas gérée par Pacemaker (unmanaged)&#xa0;: la commande serait sans effet</translation>
    </message>
    <message>
        <source>Move all resources off %1</source>
        <translation>Évacuer les ressources de %1</translation>
    </message>
    <message>
        <source>Allow resources on %1 again</source>
        <translation>Autoriser de nouveau les ressources sur %1</translation>
    </message>
    <message>
        <source>no device has confirmed the fencing of %1 yet</source>
        <translation>aucun équipement n’a encore confirmé le fencing de %1</translation>
    </message>
    <message>
        <source>Fencing is disabled in Pacemaker, or its state is unknown</source>
        <translation>Le fencing est désactivé dans Pacemaker, ou son état est inconnu</translation>
    </message>
    <message>
        <source>Fence %1 through Pacemaker</source>
        <translation>Lancer le fencing de %1 via Pacemaker</translation>
    </message>
    <message>
        <source>This action is not available on clusters managed by %1</source>
        <translation>Cette action n’est pas disponible sur un cluster géré par %1</translation>
    </message>
    <message>
        <source>quorum server lost</source>
        <translation>perte du serveur de quorum</translation>
    </message>
    <message>
        <source>the quorum server</source>
        <translation>le serveur de quorum</translation>
    </message>
    <message>
        <source>Quorum server failure not tolerated: %1</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>Panne du serveur de quorum non tolérée&#xa0;: %1</translation>
    </message>
    <message>
        <source>Pacemaker stops the resources on that node, unless configured otherwise</source>
        <translation>Pacemaker arrête les ressources de ce nœud, sauf configuration contraire</translation>
    </message>
    <message>
        <source>without quorum, %1 cannot fence or start resources</source>
        <translation>sans quorum, %1 ne peut ni lancer de fencing ni démarrer de ressource</translation>
    </message>
    <message>
        <source>fencing of %2 by %1 is not verified</source>
        <translation>le fencing de %2 par %1 n’est pas vérifié</translation>
    </message>
    <message>
        <source>%1 cannot fence %2 and waits for manual confirmation that %2 is off</source>
        <translation>%1 ne peut pas effectuer le fencing de %2 et attend la confirmation manuelle de l’extinction de %2</translation>
    </message>
    <message>
        <source>%1 has not reported its state</source>
        <translation>%1 n’a pas indiqué son état</translation>
    </message>
    <message>
        <source>the resource is unmanaged, so %1 will not recover it</source>
        <translation>ressource non gérée&#xa0;: %1 ne la relancera pas</translation>
    </message>
    <message>
        <source>%1: %2 reports %3</source>
        <translation>%1&#xa0;: %2 indique «&#xa0;%3&#xa0;»</translation>
    </message>
    <message>
        <source>a replication job of a guest</source>
        <translation>une tâche de réplication d’une VM</translation>
    </message>
    <message>
        <source>Pacemaker is not running on %1</source>
        <translation>Pacemaker n’est pas démarré sur %1</translation>
    </message>
    <message>
        <source>Pacemaker is not responding on %1</source>
        <translation>Pacemaker ne répond pas sur %1</translation>
    </message>
    <message>
        <source>%1 reports that %2 is a cluster member</source>
        <translation>%1 indique que %2 est membre du cluster</translation>
    </message>
    <message>
        <source>drbdsetup is not responding on %1</source>
        <translation>drbdsetup ne répond pas sur %1</translation>
    </message>
    <message>
        <source>the time of the last replication to %1 is unknown</source>
        <translation>la date de la dernière réplication vers %1 est inconnue</translation>
    </message>
    <message>
        <source>corosync is not responding on %1. The node will keep its old file and may be unable to join the cluster until it receives the new one</source>
        <translation>corosync ne répond pas sur %1. Ce nœud gardera son ancien fichier et risque de ne pas pouvoir rejoindre le cluster avant d’avoir reçu le nouveau</translation>
    </message>
    <message>
        <source>No node has quorum, so /etc/pve is read-only</source>
        <translation>Aucun nœud n’a le quorum&#xa0;: /etc/pve est en lecture seule</translation>
    </message>
    <message>
        <source>No node has returned its %1</source>
        <translation>Aucun nœud n’a renvoyé son fichier %1</translation>
    </message>
    <message>
        <source>%2 on %1 has been modified by someone else since it was opened</source>
        <translation>Un autre utilisateur a modifié %2 sur %1 depuis que vous l’avez ouvert</translation>
    </message>
    <message>
        <source>%2 on %1 differs from the file that was opened and will be overwritten</source>
        <translation>%2 sur %1 diffère du fichier ouvert et sera écrasé</translation>
    </message>
    <message>
        <source>Quorum would be lost: this file requires %1 votes and the cluster has %2. Bring the missing node or the quorum server back first</source>
        <translation>Le quorum serait perdu&#xa0;: ce fichier exige %1 votes et le cluster en a %2. Rétablissez d’abord le nœud manquant ou le serveur de quorum</translation>
    </message>
    <message>
        <source>HA is active. If this file splits the cluster, nodes without quorum self-fence after one minute. On Proxmox VE 9 or later, “ha-manager crm-command disarm-ha freeze” prevents this</source>
        <translation>La HA est active. Si ce fichier partitionne le cluster, le watchdog réinitialise les nœuds sans quorum au bout d’une minute. À partir de Proxmox VE 9, «&#xa0;ha-manager crm-command disarm-ha freeze&#xa0;» permet de l’éviter</translation>
    </message>
    <message>
        <source>Install the new file on %1</source>
        <translation>Installer le nouveau fichier sur %1</translation>
    </message>
    <message>
        <source>Reload the corosync configuration on all nodes</source>
        <translation>Recharger la configuration de corosync sur tous les nœuds</translation>
    </message>
    <message>
        <source>%1 is not running version %2 yet. Check “journalctl -u corosync” on that node</source>
        <translation>%1 n’utilise pas encore la version %2. Consultez «&#xa0;journalctl -u corosync&#xa0;» sur ce nœud</translation>
    </message>
    <message>
        <source>Check that %1 runs version %2</source>
        <translation>Vérifier que %1 utilise la version %2</translation>
    </message>
    <message>
        <source>%2 is not responding on %1, so the expected votes cannot be lowered</source>
        <translation>%2 ne répond pas sur %1&#xa0;: impossible d’abaisser les votes attendus</translation>
    </message>
    <message>
        <source>No other node has quorum, so the cluster cannot fence %1. This action fences it manually and stops everything that runs on it</source>
        <translation>Aucun autre nœud n’a le quorum&#xa0;: le cluster ne peut pas effectuer le fencing de %1. Cette action constitue un fencing manuel et arrête tout ce qui s’exécute sur ce nœud</translation>
    </message>
    <message>
        <source>Wait for %1 to leave the cluster</source>
        <translation>Attendre que %1 quitte le cluster</translation>
    </message>
    <message>
        <source>%1 is a reachable cluster member. Restart it or shut it down cleanly, or fence it</source>
        <translation>%1 est joignable et membre du cluster. Redémarrez-le ou arrêtez-le proprement, ou lancez son fencing</translation>
    </message>
    <message>
        <source>%1 is still a member. %2 will treat it as failed and may fence it, which can power it on again</source>
        <translation>%1 est encore membre. %2 le considérera comme en panne et risque de lancer son fencing, ce qui peut le rallumer</translation>
    </message>
    <message>
        <source>The BMC reports that %1 is powered on. If the node is hung, reset it</source>
        <translation>%1 est allumé selon sa carte IPMI. S’il est figé, réinitialisez-le</translation>
    </message>
    <message>
        <source>%1 is unreachable and can only be controlled through its BMC</source>
        <translation>%1 est injoignable et ne peut être piloté que par sa carte IPMI</translation>
    </message>
    <message>
        <source>No other node with quorum would remain</source>
        <translation>Il ne resterait aucun autre nœud avec le quorum</translation>
    </message>
    <message>
        <source>These guests will move to %2, some with an outage: %3. To migrate them live, put %1 into maintenance first</source>
        <translation>Ces VM seront déplacées vers %2, certaines avec une coupure&#xa0;: %3. Pour les migrer à chaud, mettez d’abord %1 en maintenance</translation>
    </message>
    <message>
        <source>Pacemaker has no pending fencing of %1 to acknowledge</source>
        <translation>Pacemaker n’a aucun fencing en attente pour %1&#xa0;: il n’y a rien à acquitter</translation>
    </message>
    <message>
        <source>Pacemaker is still waiting for %1 to be fenced</source>
        <translation>Pacemaker attend encore le fencing de %1</translation>
    </message>
    <message>
        <source>Confirm to Pacemaker that %1 is off</source>
        <translation>Confirmer à Pacemaker que %1 est éteint</translation>
    </message>
    <message>
        <source>Once quorate, %1 will start the HA guests of the missing node after about two minutes</source>
        <translation>Une fois le quorum atteint, %1 démarrera les VM en HA du nœud absent au bout de deux minutes environ</translation>
    </message>
    <message>
        <source>The file changed while it was being read. Try again</source>
        <translation>Le fichier a changé pendant la lecture&#xa0;: réessayez</translation>
    </message>
    <message>
        <source>this line exceeds the corosync limit of 510 bytes</source>
        <translation>cette ligne dépasse la limite de 510 octets de corosync</translation>
    </message>
    <message>
        <source>missing section name before “{”</source>
        <translation>nom de section manquant avant «&#xa0;{&#xa0;»</translation>
    </message>
    <message>
        <source>unexpected text after “{”: move it to a new line</source>
        <translation>texte inattendu après «&#xa0;{&#xa0;»&#xa0;: placez-le sur une nouvelle ligne</translation>
    </message>
    <message>
        <source>missing key before “:”</source>
        <translation>clé manquante avant «&#xa0;:&#xa0;»</translation>
    </message>
    <message>
        <source>the closing “}” must be on its own line</source>
        <translation>l’accolade fermante «&#xa0;}&#xa0;» doit être seule sur sa ligne</translation>
    </message>
    <message>
        <source>The totem section is missing</source>
        <translation>Il manque la section totem</translation>
    </message>
    <message>
        <source>The version number is at its maximum</source>
        <translation>Le numéro de version a atteint son maximum</translation>
    </message>
    <message>
        <source>%1 must be an integer, not “%2”</source>
        <translation>%1 doit être un nombre entier, et non «&#xa0;%2&#xa0;»</translation>
    </message>
    <message>
        <source>%1 must be one of %2, not “%3”</source>
        <translation>%1 doit prendre l’une des valeurs %2, et non «&#xa0;%3&#xa0;»</translation>
    </message>
    <message>
        <source>totem requires version 2</source>
        <translation>totem doit indiquer la version 2</translation>
    </message>
    <message>
        <source>crypto_cipher requires crypto_hash</source>
        <translation>crypto_cipher exige aussi un crypto_hash</translation>
    </message>
    <message>
        <source>a brief switch outage or a busy node is then treated as a node failure</source>
        <translation>une brève coupure d’un switch ou la surcharge d’un nœud est alors interprétée comme une panne de nœud</translation>
    </message>
    <message>
        <source>consensus must be at least 1.2 times the token timeout: %1 ms</source>
        <translation>consensus doit valoir au moins 1,2 fois le délai du token&#xa0;: %1 ms</translation>
    </message>
    <message>
        <source>the nodes would time out before reaching consensus</source>
        <translation>le délai expirerait avant que les nœuds parviennent à un consensus</translation>
    </message>
    <message>
        <source>this node has different links from the first node: %1 instead of %2</source>
        <translation>les liens de ce nœud diffèrent de ceux du premier&#xa0;: %1 au lieu de %2</translation>
    </message>
    <message>
        <source>votes are not counted, so both nodes keep running after a network split</source>
        <translation>les votes ne sont pas comptés&#xa0;: les deux nœuds restent actifs après une coupure réseau</translation>
    </message>
    <message>
        <source>two nodes without a quorum server</source>
        <translation>deux nœuds sans serveur de quorum</translation>
    </message>
    <message>
        <source>if one node fails, the other loses quorum and also stops: add a quorum server</source>
        <translation>si un nœud tombe en panne, l’autre perd le quorum et s’arrête aussi&#xa0;: ajoutez un serveur de quorum</translation>
    </message>
    <message>
        <source>config_version must be greater than %1</source>
        <translation>config_version doit être supérieur à %1</translation>
    </message>
    <message>
        <source>otherwise a node that was offline keeps its own file, and the newer version cannot be identified</source>
        <translation>sinon un nœud qui était hors ligne garde son propre fichier, et la version la plus récente ne peut pas être identifiée</translation>
    </message>
    <message>
        <source>%1: the BMC password is not in the keychain; enter it in the graphical interface</source>
        <translation>%1&#xa0;: le mot de passe de la carte IPMI n’est pas dans le trousseau&#xa0;; saisissez-le dans l’interface graphique</translation>
    </message>
    <message>
        <source>corosync.conf on %1 is invalid. corosync is still running, but its next start will fail</source>
        <translation>corosync.conf est invalide sur %1. corosync est encore actif, mais son prochain démarrage échouera</translation>
    </message>
    <message>
        <source>%1 cannot reach the BMC of %2: %3</source>
        <translation>%1 ne parvient pas à joindre la carte IPMI de %2&#xa0;: %3</translation>
    </message>
    <message>
        <source>Cannot read %2 on %1</source>
        <translation>Impossible de lire %2 sur %1</translation>
    </message>
    <message>
        <source>%1 has enough memory for the load of %2</source>
        <translation>%1 a assez de mémoire pour reprendre la charge de %2</translation>
    </message>
    <message>
        <source>%1 is already managed by Pacemaker</source>
        <translation>Pacemaker gère déjà %1</translation>
    </message>
    <message>
        <source>While unmanaged, %1 will not be recovered if its node fails</source>
        <translation>En mode non géré, %1 ne sera pas relancée en cas de panne de son nœud</translation>
    </message>
    <message>
        <source>Set %1 to managed</source>
        <translation>Repasser %1 en mode géré</translation>
    </message>
    <message>
        <source>Set %1 to unmanaged</source>
        <translation>Passer %1 en mode non géré</translation>
    </message>
    <message>
        <source>Unmanage %1</source>
        <translation>Ne plus gérer %1</translation>
    </message>
    <message>
        <source>The node will self-fence at about %1 unless it reconnects to %2 or the quorum server</source>
        <translation>Le watchdog réinitialisera le nœud vers %1, sauf si celui-ci se reconnecte à %2 ou au serveur de quorum</translation>
    </message>
    <message>
        <source>%1 has not joined the cluster yet</source>
        <translation>%1 n’a pas encore rejoint le cluster</translation>
    </message>
    <message>
        <source>%1 has not left the cluster yet</source>
        <translation>%1 n’a pas encore quitté le cluster</translation>
    </message>
    <message>
        <source>Pacemaker is already running on %1</source>
        <translation>Pacemaker est déjà démarré sur %1</translation>
    </message>
    <message>
        <source>%1 is already under HA</source>
        <translation>%1 est déjà en HA</translation>
    </message>
    <message>
        <source>The guest will keep running, but will not be recovered if its node fails</source>
        <translation>La VM restera en marche, mais ne sera pas relancée en cas de panne de son nœud</translation>
    </message>
    <message>
        <source>Remove %1 from HA</source>
        <translation>Retirer %1 de la HA</translation>
    </message>
    <message>
        <source>Disarm HA for the cluster</source>
        <translation>Désarmer la HA du cluster</translation>
    </message>
    <message>
        <source>Arm HA for the cluster</source>
        <translation>Réarmer la HA du cluster</translation>
    </message>
    <message>
        <source>No self-fencing or failover takes place until HA is armed again. Requires pve-ha-manager 5.1.3 or later</source>
        <translation>L’auto-fencing (watchdog) et la bascule sont suspendus jusqu’au réarmement de la HA. Nécessite pve-ha-manager 5.1.3 ou une version ultérieure</translation>
    </message>
    <message>
        <source>Arm the HA manager</source>
        <translation>Réarmer le gestionnaire HA</translation>
    </message>
    <message>
        <source>Disarm the HA manager</source>
        <translation>Désarmer le gestionnaire HA</translation>
    </message>
    <message>
        <source>no node reports whether HA is armed</source>
        <translation>aucun nœud n’indique si la HA est armée</translation>
    </message>
    <message>
        <source>HA is disarmed and cannot move guests. Arm HA first</source>
        <translation>La HA est désarmée et ne peut déplacer aucune VM. Réarmez-la d’abord</translation>
    </message>
    <message>
        <source>%1 has no constraint from a move or ban command</source>
        <translation>%1 n’a aucune contrainte issue d’une commande move ou ban</translation>
    </message>
    <message>
        <source>Remove the move and ban constraints of %1</source>
        <translation>Retirer les contraintes move et ban de %1</translation>
    </message>
    <message>
        <source>Resume resource monitoring on %1</source>
        <translation>Reprendre la surveillance des ressources sur %1</translation>
    </message>
    <message>
        <source>Take Pacemaker out of maintenance mode</source>
        <translation>Sortir Pacemaker du mode maintenance</translation>
    </message>
    <message>
        <source>Allow %1 on all nodes again</source>
        <translation>Autoriser de nouveau %1 sur tous les nœuds</translation>
    </message>
    <message>
        <source>For an HA service, ACTION is enable, disable, relocate, restart, freeze, thaw or recover (from the failed state). For a guest not under HA, ACTION is start, shutdown, stop or reset. On Proxmox VE 4 to 9, add puts a guest under HA and remove takes it out. On Pacemaker, clear removes the constraints that ban it from a node.</source>
        <translation>Pour un service HA, ACTION vaut enable, disable, relocate, restart, freeze, thaw ou recover (depuis l’état failed). Pour une VM hors HA, ACTION vaut start, shutdown, stop ou reset. Sous Proxmox VE 4 à 9, add met une VM sous HA et remove l’en retire. Sous Pacemaker, clear supprime les contraintes qui l’excluent d’un nœud.</translation>
    </message>
    <message>
        <source>Pacemaker is in maintenance mode. Monitoring, failover and fencing are suspended until maintenance mode is turned off</source>
        <translation>Pacemaker est en mode maintenance. La surveillance, la bascule et le fencing sont suspendus jusqu’à la sortie de ce mode</translation>
    </message>
    <message>
        <source>%1 is in maintenance mode. Its resources are not monitored and none starts there until maintenance is ended</source>
        <translation>%1 est en mode maintenance. Ses ressources ne sont pas surveillées et aucune n’y démarre avant la fin de la maintenance</translation>
    </message>
    <message>
        <source>Its BMC reports power off. %1 will detect the failure at about %2 and try to fence it</source>
        <translation>Le nœud est éteint selon sa carte IPMI. %1 détectera la panne vers %2 et tentera un fencing</translation>
    </message>
    <message>
        <source>checked %1 ago</source>
        <translation>vérifié il y a %1</translation>
    </message>
    <message>
        <source>Failover with this file (%1): %2. Currently: %3</source>
        <translation>Bascule avec ce fichier (%1)&#xa0;: %2. Actuellement&#xa0;: %3</translation>
    </message>
    <message>
        <source>rgmanager cannot start because cluster.conf has no &lt;rm&gt; section. Put a guest under HA first</source>
        <translation>rgmanager ne peut pas démarrer, car cluster.conf n’a pas de section &lt;rm&gt;. Mettez d’abord une VM en HA</translation>
    </message>
    <message>
        <source>Guest %1 may be paused</source>
        <translation>VM %1 peut-être en pause</translation>
    </message>
    <message>
        <source>pvestatd on %1 has stopped reporting, possibly because a storage is not responding</source>
        <translation>pvestatd ne remonte plus d’état sur %1, peut-être parce qu’un stockage ne répond pas</translation>
    </message>
    <message numerus="yes">
        <source>%n guest(s) may be paused</source>
        <translation>
            <numerusform>%n VM peut-être en pause</numerusform>
            <numerusform>%n VM peut-être en pause</numerusform>
        </translation>
    </message>
    <message>
        <source>Storage %1 of %2 is not enabled for %3 in storage.cfg (nodes, disable), so qm rejects the migration</source>
        <translation>Le stockage %1 de %2 n’est pas activé pour %3 dans storage.cfg (nodes, disable)&#xa0;: qm refuse la migration</translation>
    </message>
    <message>
        <source>the result cannot be confirmed, because the cluster was already in the expected state</source>
        <translation>le résultat ne peut pas être confirmé, car le cluster était déjà dans l’état attendu</translation>
    </message>
    <message>
        <source>needs qdiskd to be started on each node</source>
        <translation>nécessite le démarrage de qdiskd sur chaque nœud</translation>
    </message>
    <message>
        <source>“%1” has no cipher setting: since Proxmox VE 3.3, its agent defaults to suite 0</source>
        <translation>«&#xa0;%1&#xa0;» n’a pas de paramètre cipher&#xa0;: depuis Proxmox VE 3.3, son agent utilise la suite 0 par défaut</translation>
    </message>
    <message>
        <source>suite 0 requires no password, so many BMCs disable it: fencing then fails and the guests stay down</source>
        <translation>la suite 0 n’exige aucun mot de passe, et beaucoup de cartes IPMI la désactivent&#xa0;: le fencing échoue alors et les VM restent arrêtées</translation>
    </message>
    <message>
        <source>The host key signature of %1 is invalid. This may be a man-in-the-middle attack</source>
        <translation>La signature de la clé d’hôte de %1 n’est pas valide. Il peut s’agir d’une attaque par interception (man-in-the-middle)</translation>
    </message>
    <message>
        <source>it is set to start at boot and should be running</source>
        <translation>elle est configurée pour démarrer avec son nœud et devrait être en marche</translation>
    </message>
    <message>
        <source>Restore the configured resync rate of %1</source>
        <translation>Rétablir le débit de resynchronisation configuré de %1</translation>
    </message>
    <message>
        <source>needs a restart of corosync-qdevice on each node</source>
        <translation>nécessite un redémarrage de corosync-qdevice sur chaque nœud</translation>
    </message>
    <message>
        <source>“%1” is not a valid address</source>
        <translation>«&#xa0;%1&#xa0;» n’est pas une adresse valide</translation>
    </message>
    <message>
        <source>each node in the nodelist requires an address</source>
        <translation>chaque nœud de la nodelist doit avoir une adresse</translation>
    </message>
    <message>
        <source>a second link already exists</source>
        <translation>un second lien existe déjà</translation>
    </message>
    <message>
        <source>the transport %1 supports only one link, and changing the transport requires stopping both nodes</source>
        <translation>le transport %1 ne gère qu’un lien, et changer de transport impose d’arrêter les deux nœuds</translation>
    </message>
    <message>
        <source>check that the nodes can ping each other at %1, over a cable and a switch that the first link does not use</source>
        <translation>vérifier par ping que les nœuds communiquent sur %1, via un câble et un switch distincts de ceux du premier lien</translation>
    </message>
    <message>
        <source>check with corosync-cfgtool -s that both links are connected on each node</source>
        <translation>vérifier avec corosync-cfgtool -s que les deux liens sont connectés sur chaque nœud</translation>
    </message>
    <message>
        <source>check with corosync-cfgtool -s that the other link is connected on each node: it will carry all cluster traffic</source>
        <translation>vérifier avec corosync-cfgtool -s que l’autre lien est connecté sur chaque nœud&#xa0;: il acheminera tout le trafic du cluster</translation>
    </message>
    <message>
        <source>add the link again with its new addresses, in a separate version</source>
        <translation>ajouter de nouveau le lien avec ses nouvelles adresses, dans une version distincte</translation>
    </message>
    <message>
        <source>Proxmox VE adds the quorum server itself, but not while two_node is set: remove that line and activate the file first</source>
        <translation>Proxmox VE ajoute lui-même le serveur de quorum, sauf si two_node est défini&#xa0;: retirez d’abord cette ligne et activez le fichier</translation>
    </message>
    <message>
        <source>Proxmox VE adds the quorum server and its certificates itself: install corosync-qnetd on %1 and corosync-qdevice on both nodes, disarm HA, and run “pvecm qdevice setup %1” on one node</source>
        <translation>Proxmox VE ajoute lui-même le serveur de quorum, avec ses certificats&#xa0;: installez corosync-qnetd sur %1 et corosync-qdevice sur les deux nœuds, désarmez la HA, puis lancez «&#xa0;pvecm qdevice setup %1&#xa0;» sur un nœud</translation>
    </message>
    <message>
        <source>the quorum section is missing</source>
        <translation>il manque la section quorum</translation>
    </message>
    <message>
        <source>install corosync-qnetd on %1 and corosync-qdevice on both nodes, which must be able to reach it on TCP port 5403</source>
        <translation>installer corosync-qnetd sur %1, et corosync-qdevice sur les deux nœuds, qui doivent pouvoir joindre ce serveur sur le port TCP 5403</translation>
    </message>
    <message>
        <source>check with corosync-qnetd-tool -l that %1 serves no other cluster named %2; otherwise one of the two clusters will lose its vote</source>
        <translation>vérifier avec corosync-qnetd-tool -l qu’aucun autre cluster nommé %2 n’utilise %1&#xa0;; sinon l’un des deux clusters perdra son vote</translation>
    </message>
    <message>
        <source>create the certificates, as root on one node: corosync-qdevice-net-certutil -Q -n %1 %2 %3</source>
        <translation>créer les certificats, en tant que root sur un nœud&#xa0;: corosync-qdevice-net-certutil -Q -n %1 %2 %3</translation>
    </message>
    <message>
        <source>check that both nodes are online: after activation, 2 of 3 votes are required and the quorum server does not vote yet</source>
        <translation>vérifier que les deux nœuds sont en ligne&#xa0;: dès l’activation, il faut 2 votes sur 3, et le serveur de quorum ne vote pas encore</translation>
    </message>
    <message>
        <source>start the QDevice daemon on both nodes: systemctl enable --now corosync-qdevice</source>
        <translation>démarrer le démon QDevice sur les deux nœuds&#xa0;: systemctl enable --now corosync-qdevice</translation>
    </message>
    <message>
        <source>check with corosync-quorumtool -s that both nodes show 3 of 3 votes</source>
        <translation>vérifier avec corosync-quorumtool -s que les deux nœuds affichent 3 votes sur 3</translation>
    </message>
    <message>
        <source>a quorum server is already configured</source>
        <translation>un serveur de quorum est déjà configuré</translation>
    </message>
    <message>
        <source>the quorum server identifies a cluster by cluster_name, which is missing from totem</source>
        <translation>le serveur de quorum identifie un cluster par cluster_name, qui est absent de la section totem</translation>
    </message>
    <message>
        <source>no quorum server is configured</source>
        <translation>aucun serveur de quorum n’est configuré</translation>
    </message>
    <message>
        <source>Proxmox VE removes the quorum server and its certificates itself: disarm HA, and run “pvecm qdevice remove” on one node. The cluster will no longer tolerate a node failure</source>
        <translation>Proxmox VE retire lui-même le serveur de quorum et ses certificats&#xa0;: désarmez la HA, puis lancez «&#xa0;pvecm qdevice remove&#xa0;» sur un nœud. Le cluster ne tolérera plus la panne d’un nœud</translation>
    </message>
    <message>
        <source>set a delay (pcmk_delay_base) on the fence device of one node, or the nodes will fence each other after a network split</source>
        <translation>définir un délai (pcmk_delay_base) sur l’équipement de fencing d’un nœud, sinon les nœuds se fenceront mutuellement après une coupure réseau</translation>
    </message>
    <message>
        <source>check with corosync-quorumtool -s that both nodes are online</source>
        <translation>vérifier avec corosync-quorumtool -s que les deux nœuds sont en ligne</translation>
    </message>
    <message>
        <source>stop the QDevice daemon on both nodes: systemctl disable --now corosync-qdevice</source>
        <translation>arrêter le démon QDevice sur les deux nœuds&#xa0;: systemctl disable --now corosync-qdevice</translation>
    </message>
    <message>
        <source>check with corosync-quorumtool -s that both nodes show the 2Node flag</source>
        <translation>vérifier avec corosync-quorumtool -s que les deux nœuds affichent l’indicateur 2Node</translation>
    </message>
    <message>
        <source>stop corosync-qdevice on both nodes, then start it on both: with a rolling restart, the first node would get no vote</source>
        <translation>arrêter corosync-qdevice sur les deux nœuds, puis le démarrer sur les deux&#xa0;: en procédant nœud par nœud, le premier n’obtiendrait pas de vote</translation>
    </message>
    <message>
        <source>the token timeout is already %1 ms</source>
        <translation>le délai du token est déjà de %1 ms</translation>
    </message>
    <message>
        <source>with a token timeout above 20 s, Proxmox VE nodes may self-fence before a failed node is detected: they wait only one minute</source>
        <translation>avec un délai de token supérieur à 20 s, les nœuds Proxmox VE peuvent se réinitialiser (self-fencing) avant la détection d’une panne&#xa0;: ils n’attendent qu’une minute</translation>
    </message>
    <message>
        <source>check that corosync-cmapctl runtime.config.totem.token shows %1 on each node: a node failure is detected only after this time</source>
        <translation>vérifier que corosync-cmapctl runtime.config.totem.token affiche %1 sur chaque nœud&#xa0;: la panne d’un nœud n’est détectée qu’après ce délai</translation>
    </message>
    <message>
        <source>%1 had no outage</source>
        <translation>%1 n’a subi aucune coupure</translation>
    </message>
    <message>
        <source>%1 was unreachable from this computer for %2</source>
        <translation>%1 a été injoignable depuis ce poste pendant %2</translation>
    </message>
    <message>
        <source>%1 has been unreachable from this computer for %2</source>
        <translation>%1 ne répond plus à ce poste depuis %2</translation>
    </message>
    <message>
        <source>no outage</source>
        <translation>aucune coupure</translation>
    </message>
    <message>
        <source>%1 (predicted: %2)</source>
        <translation>%1 (prévu&#xa0;: %2)</translation>
    </message>
    <message>
        <source>The test requires %1 to be connected and in sync on both nodes</source>
        <translation>Le test exige que %1 soit connectée et synchronisée sur les deux nœuds</translation>
    </message>
    <message>
        <source>The BMC of %1 is not responding, so you will not be able to power the node back on remotely</source>
        <translation>La carte IPMI de %1 ne répond pas&#xa0;: vous ne pourrez pas rallumer le nœud à distance</translation>
    </message>
    <message>
        <source>Test failover: power off %1</source>
        <translation>Tester la bascule&#xa0;: couper l’alimentation de %1</translation>
    </message>
    <message>
        <source>Find the guests of %1 and test access from this computer</source>
        <translation>Identifier les VM de %1 et vérifier qu’elles sont joignables depuis ce poste</translation>
    </message>
    <message>
        <source>The BMC of %1 does not report power on. Nothing was changed</source>
        <translation>La carte IPMI de %1 n’indique pas que le nœud est allumé. Rien n’a été modifié</translation>
    </message>
    <message>
        <source>Repeat the pre-checks and power off %1</source>
        <translation>Refaire les contrôles, puis couper l’alimentation de %1</translation>
    </message>
    <message>
        <source>Wait for %1 to fence %2 and recover the HA guests</source>
        <translation>Attendre le fencing de %2 par %1 et la relance des VM en HA</translation>
    </message>
    <message>
        <source>Power on %1 through its BMC, unless fencing has already restarted it</source>
        <translation>Rallumer %1 par sa carte IPMI, sauf si le fencing l’a déjà redémarré</translation>
    </message>
    <message>
        <source>%1 has not joined a quorate cluster yet</source>
        <translation>%1 n’a pas encore rejoint un cluster ayant le quorum</translation>
    </message>
    <message>
        <source>Wait for rgmanager to start on %1 and %2</source>
        <translation>Attendre le démarrage de rgmanager sur %1 et %2</translation>
    </message>
    <message>
        <source>%1 is unreachable and at least %2 behind</source>
        <translation>%1 est injoignable et en retard d’au moins %2</translation>
    </message>
    <message>
        <source>Split brain on %1: the copies have diverged and will not reconnect automatically</source>
        <translation>Split-brain sur %1&#xa0;: les copies ont divergé et ne se reconnecteront pas automatiquement</translation>
    </message>
    <message>
        <source>storage %1 is not enabled for %2 in storage.cfg</source>
        <translation>le stockage %1 n’est pas activé pour %2 dans storage.cfg</translation>
    </message>
    <message>
        <source>only the transport knet supports a second link</source>
        <translation>seul le transport knet gère un second lien</translation>
    </message>
    <message>
        <source>%3 is not running on %1</source>
        <translation>%3 n’est pas actif sur %1</translation>
    </message>
    <message>
        <source>no node reports whether %1 is running on %2</source>
        <translation>aucun nœud n’indique si %1 s’exécute sur %2</translation>
    </message>
    <message>
        <source>%1 is active on %2</source>
        <translation>%1 s’exécute sur %2</translation>
    </message>
    <message>
        <source>%1 is disconnected. Without %2, %5 would start %3 on another node with %4</source>
        <translation>%1 est déconnectée. En l’absence de %2, %5 démarrerait %3 sur l’autre nœud, en utilisant %4</translation>
    </message>
    <message>
        <source>%1 is not reported as running on %2</source>
        <translation>%1 n’apparaît pas en cours d’exécution sur %2</translation>
    </message>
    <message>
        <source>the HA manager does not support cancellation</source>
        <translation>le gestionnaire HA ne prend pas en charge l’annulation</translation>
    </message>
    <message>
        <source>%3 cannot cancel a migration once it has started. The guest moves to %1, or stays on %2 if qm aborts</source>
        <translation>%3 ne peut pas annuler une migration en cours. La VM est migrée vers %1, ou reste sur %2 si qm interrompt la migration</translation>
    </message>
    <message>
        <source>Cannot determine whether %2 is running HA guest %1</source>
        <translation>Impossible de déterminer si %2 exécute %1, qui est en HA</translation>
    </message>
    <message>
        <source>%4 reports %1 as %2, and can only migrate a service that it has started on %3</source>
        <translation>%4 signale %1 à l’état %2 et ne peut migrer qu’un service qu’il a démarré sur %3</translation>
    </message>
    <message>
        <source>The cluster configuration lists no BMC. To monitor and control node power, enter login@address in the BMC field.</source>
        <translation>La configuration du cluster n’indique aucune carte IPMI. Pour surveiller et commander l’alimentation des nœuds, saisissez compte@adresse dans le champ «&#xa0;Carte IPMI&#xa0;».</translation>
    </message>
    <message>
        <source>no data will be lost, because neither node has written any since the split brain</source>
        <translation>aucune perte de données, car aucun nœud n’a effectué d’écriture depuis le split-brain</translation>
    </message>
    <message>
        <source>no data will be lost, because %1 has not written any since the split brain</source>
        <translation>aucune perte de données, car %1 n’a effectué aucune écriture depuis le split-brain</translation>
    </message>
    <message>
        <source>Could not open a local port for the console</source>
        <translation>Impossible d’ouvrir un port local pour la console</translation>
    </message>
    <message>
        <source>This machine is not a cluster node: it has neither cluster.conf nor corosync.conf.</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>Cette machine n’est pas un nœud de cluster&#xa0;: elle n’a ni cluster.conf ni corosync.conf.</translation>
    </message>
    <message>
        <source>The log stream from %1 has stopped</source>
        <translation>Le flux du journal de %1 est interrompu</translation>
    </message>
    <message>
        <source>the cluster uses another link; guests stay on %1, but users cannot reach them</source>
        <translation>le cluster utilise un autre lien&#xa0;; les VM restent sur %1, injoignables pour leurs utilisateurs</translation>
    </message>
    <message>
        <source>Cluster link %1 is down on %2. The cluster is using the remaining links</source>
        <translation>Le lien %1 du cluster est coupé sur %2. Le cluster utilise les autres liens</translation>
    </message>
    <message>
        <source>A name cannot contain a comma.</source>
        <translation>Un nom ne peut pas contenir de virgule.</translation>
    </message>
    <message>
        <source>The name “%1” is already in use.</source>
        <translation>Le nom «&#xa0;%1&#xa0;» est déjà utilisé.</translation>
    </message>
    <message>
        <source>A move command left a location constraint that pins %1 to a node</source>
        <translation>Une commande de déplacement a laissé une contrainte de placement qui maintient %1 sur un nœud</translation>
    </message>
    <message>
        <source>%1 returns to %2 whenever possible, because a move command left a location constraint</source>
        <translation>%1 retourne sur %2 dès que possible, car une commande de déplacement a laissé une contrainte de placement</translation>
    </message>
    <message>
        <source>Cannot read the Pacemaker constraints on %1</source>
        <translation>Impossible de lire les contraintes de Pacemaker sur %1</translation>
    </message>
    <message>
        <source>No node of cluster %1 is connected to corosync-qnetd on %2</source>
        <translation>Aucun nœud du cluster %1 n’est connecté à corosync-qnetd sur %2</translation>
    </message>
    <message>
        <source>corosync-qnetd is not responding on %1</source>
        <translation>corosync-qnetd ne répond pas sur %1</translation>
    </message>
    <message>
        <source>the other cluster link may also be affected</source>
        <translation>l’autre lien du cluster peut aussi être touché</translation>
    </message>
    <message>
        <source>a name without spaces</source>
        <translation>un nom sans espace</translation>
    </message>
    <message>
        <source>a node that is not already defined</source>
        <translation>un nœud qui n’est pas déjà défini</translation>
    </message>
    <message>
        <source>ACTION is maintenance (evacuate NODE, then leave the cluster), end-maintenance, leave, join, stop-rgmanager, start-rgmanager, reboot, shutdown, stop-both (NODE stops first), cold-start (NODE, which stopped last, is powered on first), quorum-alone (pvecm expected 1 on NODE, with the other nodes off), test-power-loss (power NODE off to test failover, then on again) or test-network-loss (the same with its network). On Proxmox VE 4–9 and Pacemaker, disarm-ha and arm-ha apply to the whole cluster.</source>
        <translation>ACTION vaut maintenance (évacuer NODE, puis quitter le cluster), end-maintenance, leave, join, stop-rgmanager, start-rgmanager, reboot, shutdown, stop-both (NODE s’arrête en premier), cold-start (NODE, arrêté en dernier, est allumé en premier), quorum-alone (pvecm expected 1 sur NODE, les autres nœuds étant éteints), test-power-loss (éteindre NODE pour tester la bascule, puis le rallumer) ou test-network-loss (de même avec son réseau). Sous Proxmox VE 4 à 9 et Pacemaker, disarm-ha et arm-ha s’appliquent à tout le cluster.</translation>
    </message>
    <message>
        <source>%1 will bring interface %2 down and restore it automatically after %3, even if the node is unreachable. A reboot also restores the interface</source>
        <translation>%1 désactivera l’interface %2, puis la réactivera automatiquement au bout de %3, même si le nœud est injoignable. Un redémarrage la réactive aussi</translation>
    </message>
    <message>
        <source>Test failover: disconnect the network of %1</source>
        <translation>Tester la bascule&#xa0;: couper le réseau de %1</translation>
    </message>
    <message>
        <source>%1 does not reach %3 through %2, so disabling that interface would not isolate it. Nothing was changed</source>
        <translation>%1 ne communique pas avec %3 via %2&#xa0;: désactiver cette interface ne l’isolerait pas. Rien n’a été modifié</translation>
    </message>
    <message>
        <source>%2 on %1 has no uplink port. Nothing was changed</source>
        <translation>%2 sur %1 n’a aucun port de liaison montante (uplink). Rien n’a été modifié</translation>
    </message>
    <message>
        <source>The process that restores the network is not running on %1. Nothing was changed</source>
        <translation>Le processus de rétablissement du réseau n’est pas actif sur %1. Rien n’a été modifié</translation>
    </message>
    <message>
        <source>%1 could not be prepared for the network outage. Nothing was changed</source>
        <translation>La préparation de la coupure réseau a échoué sur %1. Rien n’a été modifié</translation>
    </message>
    <message>
        <source>The cluster network interface of %1 is unknown</source>
        <translation>L’interface de %1 sur le réseau du cluster est inconnue</translation>
    </message>
    <message>
        <source>%1 may still reach the quorum disk while its network is down, so the nodes could fence each other</source>
        <translation>%1 pourrait garder l’accès au disque de quorum pendant la coupure réseau, d’où un risque de fencing mutuel</translation>
    </message>
    <message>
        <source>Schedule the network of %1 to be restored after %2</source>
        <translation>Programmer le rétablissement du réseau de %1 au bout de %2</translation>
    </message>
    <message>
        <source>Repeat the pre-checks and disconnect the network of %1</source>
        <translation>Refaire les contrôles, puis couper le réseau de %1</translation>
    </message>
    <message>
        <source>according to the cluster, %1</source>
        <translation>selon le cluster, %1</translation>
    </message>
    <message>
        <source>Taking down %2 on %1 would remove IPv6 addresses or routes in custom tables until the next boot. Nothing was changed</source>
        <translation>Désactiver %2 sur %1 supprimerait des adresses IPv6 ou des routes de tables personnalisées jusqu’au prochain démarrage. Rien n’a été modifié</translation>
    </message>
    <message>
        <source>%1 did not fence %2 within the predicted time, so the guests of %2 have not been recovered</source>
        <translation>%1 n’a pas effectué le fencing de %2 dans le délai prévu&#xa0;: les VM de %2 n’ont pas été relancées</translation>
    </message>
    <message>
        <source>%1 could not be powered on again (%2). Power it on manually</source>
        <translation>%1 n’a pas pu être rallumé (%2). Allumez-le manuellement</translation>
    </message>
    <message>
        <source>the network of %1 will be restored automatically, but the node&apos;s power state is unknown: %2</source>
        <translation>le réseau de %1 sera rétabli automatiquement, mais l’état d’alimentation du nœud est inconnu&#xa0;: %2</translation>
    </message>
    <message>
        <source>command output (the input is empty or contains only the command line)</source>
        <translation>la sortie d’une commande (l’entrée est vide ou ne contient que la ligne de commande)</translation>
    </message>
    <message>
        <source>the QDevice status (corosync-qdevice is not running on this node)</source>
        <translation>l’état du QDevice (corosync-qdevice n’est pas actif sur ce nœud)</translation>
    </message>
    <message>
        <source>one member per line</source>
        <translation>un seul membre par ligne</translation>
    </message>
    <message>
        <source>Connection to %1 lost. The command continues on the node, and monitoring resumes when %1 is reachable</source>
        <translation>Connexion à %1 perdue. La commande se poursuit sur le nœud, et le suivi reprendra dès que %1 sera joignable</translation>
    </message>
    <message>
        <source>%1 has no record of “%2”. The command was never started, or %1 has rebooted since</source>
        <translation>%1 n’a aucune trace de «&#xa0;%2&#xa0;». La commande n’a pas été lancée, ou %1 a redémarré depuis</translation>
    </message>
    <message>
        <source>storage %2 is not enabled for node %1 in storage.cfg</source>
        <translation>le stockage %2 n’est pas activé pour le nœud %1 dans storage.cfg</translation>
    </message>
    <message>
        <source>no mapping exists on %1 for its devices: %2</source>
        <translation>aucun mappage n’existe sur %1 pour ses périphériques&#xa0;: %2</translation>
    </message>
    <message>
        <source>an HA rule keeps it separate from %1</source>
        <translation>une règle HA impose de la séparer de %1</translation>
    </message>
    <message>
        <source>the reported reason is “%1”</source>
        <translation>la raison indiquée est «&#xa0;%1&#xa0;»</translation>
    </message>
    <message>
        <source>no reason reported</source>
        <translation>aucune raison indiquée</translation>
    </message>
    <message>
        <source>it uses local devices on %1: %2</source>
        <translation>elle utilise des périphériques locaux de %1&#xa0;: %2</translation>
    </message>
    <message>
        <source>its CD drive contains %1, which is local to %2; eject it</source>
        <translation>son lecteur CD contient %1, stocké localement sur %2&#xa0;; éjectez ce média</translation>
    </message>
    <message>
        <source>its local disks on %1 (%2) will be copied, which can take a long time</source>
        <translation>ses disques locaux sur %1 (%2) seront copiés, ce qui peut être long</translation>
    </message>
    <message>
        <source>HA will also migrate these guests: %1</source>
        <translation>la HA migrera aussi ces VM&#xa0;: %1</translation>
    </message>
    <message>
        <source>its mapped devices (%1) will also be migrated, which is experimental in Proxmox VE</source>
        <translation>ses périphériques mappés (%1) seront aussi migrés, ce qui est expérimental dans Proxmox VE</translation>
    </message>
    <message>
        <source>Proxmox VE does not allow migrating %1 to %2: %3</source>
        <translation>Proxmox VE n’autorise pas la migration de %1 vers %2&#xa0;: %3</translation>
    </message>
    <message>
        <source>Proxmox VE allows migrating %1 to %2: %3</source>
        <translation>Proxmox VE autorise la migration de %1 vers %2&#xa0;: %3</translation>
    </message>
    <message>
        <source>%1 cannot check the migration preconditions of %2 (%3). Problems will only be detected during the migration</source>
        <translation>%1 ne peut pas vérifier les prérequis de migration de %2 (%3). Les éventuels problèmes ne seront détectés que pendant la migration</translation>
    </message>
    <message>
        <source>Check the preconditions for migrating %1 to %2</source>
        <translation>Vérifier les prérequis de la migration de %1 vers %2</translation>
    </message>
    <message>
        <source>%1 stays down while its local disks are copied from %3 to %2: %4</source>
        <translation>%1 reste à l’arrêt pendant la copie de ses disques locaux de %3 vers %2&#xa0;: %4</translation>
    </message>
    <message>
        <source>%1 is a container and cannot be reset. Stop it, then start it</source>
        <translation>%1 est un conteneur et ne peut pas être réinitialisé. Arrêtez-le, puis démarrez-le</translation>
    </message>
    <message>
        <source>output from a single machine (duplicate “%1”)</source>
        <translation>la sortie d’une seule machine («&#xa0;%1&#xa0;» en double)</translation>
    </message>
    <message>
        <source>as predicted, %1</source>
        <translation>comme prévu, %1</translation>
    </message>
    <message>
        <source>not as predicted, %1</source>
        <translation>écart avec la prévision, %1</translation>
    </message>
    <message>
        <source>no node returned its configuration; showing previously recorded versions</source>
        <translation>aucun nœud n’a renvoyé sa configuration&#xa0;; affichage des versions déjà enregistrées</translation>
    </message>
    <message>
        <source>Cannot reach the BMC of %1 yet: no node has returned its configuration</source>
        <translation>Impossible de joindre la carte IPMI de %1 pour l’instant&#xa0;: aucun nœud n’a renvoyé sa configuration</translation>
    </message>
    <message>
        <source>Cannot read or write the configuration history: %1</source>
        <translation>Impossible de lire ou d’écrire l’historique de la configuration&#xa0;: %1</translation>
    </message>
    <message>
        <source>The configuration history was written by a newer release</source>
        <translation>L’historique de la configuration a été créé par une version plus récente de Binôme</translation>
    </message>
    <message>
        <source>The content of this configuration version is not stored</source>
        <translation>Le contenu de cette version de la configuration n’est pas conservé</translation>
    </message>
    <message>
        <source>if %1 fails now, %2</source>
        <translation>si %1 tombe en panne maintenant&#xa0;: %2</translation>
    </message>
    <message>
        <source>if %1 fails now, %2, because %3</source>
        <translation>si %1 tombe en panne maintenant&#xa0;: %2, car %3</translation>
    </message>
    <message>
        <source>To keep an HA guest off, stop it through ha-manager first (--state stopped). The guest will stay stopped until you start it manually</source>
        <translation>Pour garder une VM en HA à l’arrêt, arrêtez-la d’abord via ha-manager (--state stopped). Elle restera arrêtée jusqu’à un démarrage manuel</translation>
    </message>
    <message>
        <source>Guest %1 cannot be disabled: %2 is not responding on any node with quorum</source>
        <translation>La VM %1 ne peut pas être désactivée&#xa0;: %2 ne répond sur aucun nœud ayant le quorum</translation>
    </message>
    <message>
        <source>the copies differ by %1</source>
        <translation>les copies diffèrent de %1</translation>
    </message>
    <message>
        <source>DRBD 9 may lose track of the differing blocks on reconnection and resync nothing. Invalidate one copy instead to force a full resync</source>
        <translation>À la reconnexion, DRBD 9 peut perdre la trace des blocs désynchronisés et ne rien resynchroniser. Invalidez plutôt une copie pour forcer une resynchronisation complète</translation>
    </message>
    <message>
        <source>Pacemaker controls which node is Primary (%1). First move the resources that depend on %1, or set it to unmanaged</source>
        <translation>Pacemaker choisit le nœud Primary (%1). Déplacez d’abord les ressources qui dépendent de %1, ou passez cette ressource en mode non géré</translation>
    </message>
    <message>
        <source>DRBD 9 promotes a node automatically on write access, for example when a guest starts (auto-promote)</source>
        <translation>DRBD 9 passe automatiquement un nœud en Primary dès le premier accès en écriture, par exemple au démarrage d’une VM (auto-promote)</translation>
    </message>
    <message>
        <source>Only one copy will stay up to date. If the node holding that copy fails, %2 may restart guest %1 on the outdated copy without warning</source>
        <translation>Une seule copie restera à jour. Si le nœud qui la détient tombe en panne, %2 peut redémarrer la VM %1 sur la copie périmée, sans avertissement</translation>
    </message>
    <message>
        <source>The copies differ by %1. DRBD 9 may lose track of the differing blocks on reconnection, so verify again afterwards</source>
        <translation>Les copies diffèrent de %1. DRBD 9 peut perdre la trace des blocs concernés à la reconnexion&#xa0;: relancez ensuite une vérification</translation>
    </message>
    <message>
        <source>%1 on %2 is %3, and adjusting the resource would reconnect it. Use Connect first, which checks the cause of the disconnection</source>
        <translation>%1 est à l’état %3 sur %2, et un adjust la reconnecterait. Utilisez d’abord l’action Connecter, qui vérifie la cause de la déconnexion</translation>
    </message>
    <message>
        <source>This action affects all volumes of %1. Run it on %1</source>
        <translation>Cette action porte sur tous les volumes de %1. Lancez-la sur %1</translation>
    </message>
    <message>
        <source>%1 has several peers on %2, and the first is not the other node of this cluster</source>
        <translation>%1 a plusieurs pairs DRBD sur %2, et le premier d’entre eux n’est pas l’autre nœud du cluster</translation>
    </message>
    <message>
        <source>Cluster link %1 is flapping: down %2 times in %3</source>
        <translation>Le lien %1 du cluster est instable&#xa0;: %2 coupures en %3</translation>
    </message>
    <message>
        <source>The local disks of %1 will first be copied from %2 to %3, which can take a long time</source>
        <translation>Les disques locaux de %1 seront d’abord copiés de %2 vers %3, ce qui peut être long</translation>
    </message>
    <message>
        <source>%1 has local disks on %2 that will be copied to %3 first: %4. This can take a long time, and the migration cannot be cancelled during the copy</source>
        <translation>%1 a des disques locaux sur %2, qui seront d’abord copiés vers %3&#xa0;: %4. La copie peut être longue, et la migration ne peut pas être annulée pendant ce temps</translation>
    </message>
    <message>
        <source>%1 does not report the change yet</source>
        <translation>La modification n’est pas encore visible sur %1</translation>
    </message>
    <message>
        <source>%1 is a container, and Binôme does not check container migrations. To migrate it anyway, run on %2: pvectl migrate %3 %4 --online</source>
        <translation>%1 est un conteneur, et Binôme ne contrôle pas la migration des conteneurs. Pour le migrer malgré tout, exécutez sur %2&#xa0;: pvectl migrate %3 %4 --online</translation>
    </message>
    <message>
        <source>“%1” is not a valid encoding</source>
        <translation>«&#xa0;%1&#xa0;» n’est pas un encodage valide</translation>
    </message>
    <message>
        <source>%2 is in use on %3, and changes are not replicated to %4. If %1 is stored on %2, it would start on %4 with outdated data or fail to start</source>
        <translation>%2 est utilisée sur %3, et les modifications ne sont pas répliquées vers %4. Si les disques de %1 sont sur %2, son démarrage sur %4 se ferait avec des données périmées, ou échouerait</translation>
    </message>
    <message>
        <source>rgmanager is running on %1</source>
        <translation>rgmanager est démarré sur %1</translation>
    </message>
    <message>
        <source>Monitoring stopped on request. Commands already sent continue, and any remaining steps were not run.</source>
        <translation>Suivi interrompu à votre demande. Les commandes déjà envoyées se poursuivent&#xa0;; les étapes restantes n’ont pas été exécutées.</translation>
    </message>
    <message>
        <source>%1: the data saved from %2 on %3 will be discarded, and the current version (%4) will be kept</source>
        <translation>%1&#xa0;: les données sauvegardées depuis %2 le %3 seront abandonnées, et la version actuelle (%4) sera conservée</translation>
    </message>
    <message>
        <source>Changes made to %2 on %1 will be discarded without a saved copy</source>
        <translation>Les modifications apportées à %2 sur %1 seront écrasées sans copie de secours</translation>
    </message>
    <message>
        <source>Recommended: the data was modified on %1 only and has not changed since the repair</source>
        <translation>Recommandé&#xa0;: les données n’ont été modifiées que sur %1 et n’ont pas changé depuis la réparation</translation>
    </message>
    <message>
        <source>no other action is required</source>
        <translation>aucune autre intervention n’est requise</translation>
    </message>
    <message>
        <source>the deciding vote could go to either node</source>
        <translation>le vote décisif peut revenir à l’un ou l’autre nœud</translation>
    </message>
    <message>
        <source>cluster link down</source>
        <translation>lien du cluster coupé</translation>
    </message>
    <message>
        <source>The node will resume operation when it reconnects to %1</source>
        <translation>Le nœud reprendra son activité dès sa reconnexion à %1</translation>
    </message>
    <message>
        <source>%2 has not reported the DRBD quorum setting of %1</source>
        <translation>%2 n’a pas indiqué le réglage du quorum DRBD de %1</translation>
    </message>
    <message>
        <source>%1 has all required bridges</source>
        <translation>%1 a tous les bridges nécessaires</translation>
    </message>
    <message>
        <source>bridges not identified</source>
        <translation>bridges non identifiés</translation>
    </message>
    <message>
        <source>Stopped without failover: %1</source>
        <translation>Arrêt sans bascule&#xa0;: %1</translation>
    </message>
    <message>
        <source>fencing of %2 by %1 is not verified (fencing levels by node attribute are not checked)</source>
        <translation>le fencing de %2 par %1 n’est pas vérifié (les niveaux de fencing par attribut de nœud ne sont pas contrôlés)</translation>
    </message>
    <message>
        <source>resource placement cannot be predicted (%1)</source>
        <translation>le placement des ressources ne peut pas être prévu (%1)</translation>
    </message>
    <message>
        <source>waiting for crm_simulate to predict resource placement</source>
        <translation>en attente de crm_simulate pour prévoir le placement des ressources</translation>
    </message>
    <message>
        <source>These unmanaged resources will keep running on %1: %2. %1 must rejoin the cluster before Pacemaker manages them again, or the node will be fenced.</source>
        <translation>Ces ressources non gérées resteront actives sur %1&#xa0;: %2. Réintégrez %1 avant que Pacemaker ne les gère de nouveau, sinon le nœud subira un fencing.</translation>
    </message>
    <message>
        <source>%2 has not reported the status of %1</source>
        <translation>%2 n’a pas indiqué l’état de %1</translation>
    </message>
    <message>
        <source>the nodes can lose contact: add the new link first, and remove the old one once the new one is connected</source>
        <translation>la communication entre les nœuds risque d’être interrompue&#xa0;: ajoutez d’abord le nouveau lien, puis retirez l’ancien une fois le nouveau connecté</translation>
    </message>
    <message>
        <source>two partitions of the cluster can have quorum at the same time</source>
        <translation>deux partitions du cluster peuvent avoir le quorum en même temps</translation>
    </message>
    <message>
        <source>check a cluster.conf or corosync.conf offline</source>
        <translation>vérifier hors ligne un cluster.conf ou un corosync.conf</translation>
    </message>
    <message>
        <source>the replication schedule “%1” cannot be evaluated</source>
        <translation>la planification de réplication «&#xa0;%1&#xa0;» ne peut pas être évaluée</translation>
    </message>
    <message>
        <source>%1 has not reported the status of pve-ha-lrm</source>
        <translation>%1 n’a pas indiqué l’état de pve-ha-lrm</translation>
    </message>
    <message>
        <source>the HA manager status is unknown</source>
        <translation>l’état du gestionnaire HA est inconnu</translation>
    </message>
    <message>
        <source>only changes are sent for its replicated disks: %1</source>
        <translation>pour ses disques répliqués, seules les modifications sont envoyées&#xa0;: %1</translation>
    </message>
    <message>
        <source>HA will not move these guests, so they will remain stopped until %1 rejoins: %3</source>
        <translation>La HA ne déplacera pas ces VM, qui resteront arrêtées jusqu’au retour de %1&#xa0;: %3</translation>
    </message>
    <message>
        <source>%1 is not listed as a member</source>
        <translation>%1 n’apparaît pas parmi les membres</translation>
    </message>
    <message>
        <source>%1 may not have enough memory for the VMs: %2 is free, and %4 is in use on %3</source>
        <translation>%1 risque de manquer de mémoire pour les VM&#xa0;: %2 libres, contre %4 utilisés sur %3</translation>
    </message>
    <message>
        <source>%1 is in standby, which persists across reboots. No resource starts there until standby is ended</source>
        <translation>%1 est en standby, y compris après un redémarrage. Aucune ressource n’y démarre tant que le standby n’est pas levé</translation>
    </message>
    <message>
        <source>The BMC %1 cannot run this command in the machine&apos;s current state.</source>
        <translation>La carte IPMI %1 ne peut pas exécuter cette commande dans l’état actuel de la machine.</translation>
    </message>
    <message>
        <source>read a tool&apos;s output and print JSON</source>
        <translation>convertir la sortie d’un outil en JSON</translation>
    </message>
    <message>
        <source>The server&apos;s host key cannot be read</source>
        <translation>Impossible de lire la clé d’hôte du serveur</translation>
    </message>
    <message>
        <source>%1 rejected the peer&apos;s shared secret; compare the configuration on both nodes</source>
        <translation>%1 a rejeté le secret partagé de l’autre nœud&#xa0;; comparez la configuration des deux nœuds</translation>
    </message>
    <message>
        <source>protocol B: a write completes once it reaches the peer&apos;s memory</source>
        <translation>protocole B&#xa0;: une écriture est validée une fois reçue en mémoire par l’autre nœud</translation>
    </message>
    <message>
        <source>fencing: the handler marks the peer&apos;s copy Outdated while writes continue</source>
        <translation>fencing&#xa0;: le handler marque la copie distante comme Outdated, sans suspendre les écritures</translation>
    </message>
    <message>
        <source>on I/O error: the disk is detached and the node uses the peer&apos;s copy</source>
        <translation>en cas d’erreur d’E/S&#xa0;: le disque est détaché et le nœud utilise la copie distante</translation>
    </message>
    <message>
        <source>%1 on %2 contains someone else&apos;s pending change. Nothing was written</source>
        <translation>%1 sur %2 contient une modification d’un autre utilisateur, pas encore activée. Rien n’a été écrit</translation>
    </message>
    <message>
        <source>no heuristic and no master_wins: both nodes keep the disk&apos;s vote after a network split</source>
        <translation>ni heuristique ni master_wins&#xa0;: les deux nœuds gardent le vote du disque après une coupure réseau</translation>
    </message>
    <message>
        <source>set FENCE_JOIN=&quot;yes&quot; in /etc/default/redhat-cluster-pve on each node</source>
        <translation>définir FENCE_JOIN=&quot;yes&quot; dans /etc/default/redhat-cluster-pve sur chaque nœud</translation>
    </message>
    <message>
        <source>control a machine&apos;s power through its BMC</source>
        <translation>gérer l’alimentation d’une machine via sa carte IPMI</translation>
    </message>
    <message>
        <source>The BMC has not confirmed that %1 is off. If both nodes gain quorum separately, they will corrupt the guests&apos; disks</source>
        <translation>La carte IPMI n’a pas confirmé l’extinction de %1. Si chaque nœud obtient le quorum de son côté, les disques des VM seront corrompus</translation>
    </message>
    <message>
        <source>seconds between each node&apos;s writes to the disk</source>
        <translation>intervalle, en secondes, entre deux écritures de chaque nœud sur le disque</translation>
    </message>
    <message>
        <source>minimum heuristic score for a node to keep the disk&apos;s vote</source>
        <translation>score minimal des heuristiques pour qu’un nœud garde le vote du disque</translation>
    </message>
    <message>
        <source>1: only the master counts the disk&apos;s votes, which prevents a fence race; do not use with heuristics</source>
        <translation>1&#xa0;: seul le maître compte les votes du disque, ce qui évite un fencing mutuel&#xa0;; incompatible avec les heuristiques</translation>
    </message>
    <message>
        <source>This action overrides a cluster safeguard, so --yes is not enough. Add --confirm &quot;%1&quot;</source>
        <translation>Cette action contourne une protection du cluster&#xa0;: --yes ne suffit pas. Ajoutez --confirm &quot;%1&quot;</translation>
    </message>
    <message>
        <source>diff compares two files, or two configuration versions of a cluster, line by line and semantically; passwords are masked. FROM and TO can be a version (12, or @5 for entry 5 in the history), committed, local, pending, one of these on a given node (node2:local), or a file. history lists all recorded versions; --offline skips polling the cluster. activate writes FILE next to cluster.conf, validates it on the node, activates it and verifies it on every member. rollback does the same with an earlier version, using the next version number and the nodes&apos; current passwords. rescue restores FILE when no node has quorum.</source>
        <translation>diff compare deux fichiers, ou deux versions de la configuration d’un cluster, ligne par ligne et sur le plan sémantique&#xa0;; les mots de passe sont masqués. FROM et TO désignent une version (12, ou @5 pour l’entrée 5 de l’historique), committed, local, pending, l’un d’eux sur un nœud donné (node2:local), ou un fichier. history liste toutes les versions enregistrées&#xa0;; --offline n’interroge pas le cluster. activate écrit FILE à côté de cluster.conf, le valide sur le nœud, l’active et le vérifie sur chaque membre. rollback fait de même avec une version antérieure, sous le numéro suivant et avec les mots de passe actuels des nœuds. rescue restaure FILE quand aucun nœud n’a le quorum.</translation>
    </message>
    <message>
        <source>show this computer&apos;s audit log for a cluster</source>
        <translation>afficher le journal d’audit de ce poste pour un cluster</translation>
    </message>
    <message>
        <source>if the PDU or its network fails, fencing fails and the guests stay down; add the server&apos;s BMC as a second method</source>
        <translation>si le PDU ou son réseau tombe en panne, le fencing échoue et les VM restent arrêtées&#xa0;; ajoutez la carte IPMI du serveur comme seconde méthode</translation>
    </message>
    <message>
        <source>To keep an HA guest off, disable its service first (clusvcadm -d). The service stays disabled until the cluster loses quorum or rgmanager has stopped on all nodes. To make this permanent, also set autostart=&quot;0&quot; for the service in cluster.conf</source>
        <translation>Pour garder une VM en HA à l’arrêt, désactivez d’abord son service (clusvcadm -d). Le service reste désactivé jusqu’à la perte du quorum ou l’arrêt de rgmanager sur tous les nœuds. Pour un effet permanent, définissez aussi autostart=&quot;0&quot; pour ce service dans cluster.conf</translation>
    </message>
    <message>
        <source>Login to %1 as %2 failed. Tried: %3. Accepted methods: %4. This computer&apos;s crypto policy may forbid old RSA signatures. Use an ECDSA key, or run update-crypto-policies --set DEFAULT:SHA1</source>
        <translation>Échec de l’authentification de %2 sur %1. Tentatives&#xa0;: %3. Méthodes acceptées&#xa0;: %4. La politique de chiffrement de ce poste interdit peut-être les anciennes signatures RSA. Utilisez une clé ECDSA ou exécutez update-crypto-policies --set DEFAULT:SHA1</translation>
    </message>
    <message>
        <source>split-brain risk: guests on both nodes write to %1, and only one node&apos;s writes can be kept</source>
        <translation>risque de split-brain&#xa0;: des VM des deux nœuds écrivent sur %1, et seules les écritures d’un nœud pourront être conservées</translation>
    </message>
    <message>
        <source>“%1” has lanplus=&quot;%2&quot;, which is treated as disabled since Proxmox VE 3.3 and as enabled in earlier versions</source>
        <translation>«&#xa0;%1&#xa0;» utilise lanplus=&quot;%2&quot;, interprété comme désactivé depuis Proxmox VE 3.3 et comme activé dans les versions antérieures</translation>
    </message>
    <message>
        <source>No BMC is configured for %1. Enter its login and address in the cluster&apos;s machine list</source>
        <translation>Aucune carte IPMI n’est configurée pour %1. Indiquez son identifiant et son adresse dans la liste des machines du cluster</translation>
    </message>
    <message>
        <source>No other node is known to have quorum. With the quorum server&apos;s vote, %1 will gain quorum alone and start the guests from its own copy of the data, which may be outdated</source>
        <translation>Aucun autre nœud ne signale de quorum. Avec le vote du serveur de quorum, %1 obtiendra seul le quorum et démarrera les VM sur sa propre copie des données, qui est peut-être périmée</translation>
    </message>
    <message>
        <source>the members&apos; configuration versions</source>
        <translation>les versions de configuration des membres</translation>
    </message>
    <message>
        <source>When the cluster starts, rgmanager starts all HA guests, including disabled ones, unless they have autostart=&quot;0&quot; in cluster.conf</source>
        <translation>Au démarrage du cluster, rgmanager démarre toutes les VM en HA, même désactivées, sauf celles qui ont autostart=&quot;0&quot; dans cluster.conf</translation>
    </message>
    <message numerus="yes">
        <source>%n disabled guest(s) will start with the cluster: %1. To prevent this, first set autostart=&quot;0&quot; in cluster.conf</source>
        <translation>
            <numerusform>%n VM désactivée démarrera avec le cluster&#xa0;: %1. Pour l’éviter, définissez d’abord autostart=&quot;0&quot; dans cluster.conf</numerusform>
            <numerusform>%n VM désactivées démarreront avec le cluster&#xa0;: %1. Pour l’éviter, définissez d’abord autostart=&quot;0&quot; dans cluster.conf</numerusform>
        </translation>
    </message>
    <message>
        <source>The host key signature of %1 cannot be verified. This computer&apos;s crypto policy may forbid old signatures. Run update-crypto-policies --set DEFAULT:SHA1</source>
        <translation>Impossible de vérifier la signature de la clé d’hôte de %1. La politique de chiffrement de ce poste interdit peut-être les anciennes signatures. Exécutez update-crypto-policies --set DEFAULT:SHA1</translation>
    </message>
    <message>
        <source>depends on Pacemaker&apos;s monitors and connectivity rules on %1</source>
        <translation>dépend de la surveillance et des règles de connectivité de Pacemaker sur %1</translation>
    </message>
    <message>
        <source>Unsafe failover if %2 fails: %1</source>
        <translation>Bascule risquée si %2 tombe en panne&#xa0;: %1</translation>
    </message>
    <message>
        <source>Dismissed from the task bar</source>
        <translation>Masquée dans la barre des tâches</translation>
    </message>
    <message>
        <source>an open section before “}”</source>
        <translation>une section ouverte avant «&#xa0;}&#xa0;»</translation>
    </message>
    <message>
        <source>Fence loop: the nodes keep fencing each other</source>
        <translation>Boucle de fencing entre les deux nœuds</translation>
    </message>
    <message>
        <source>Power off %1 until the cluster link is repaired</source>
        <translation>Éteignez %1 jusqu’à la réparation du lien du cluster</translation>
    </message>
    <message>
        <source>Sample data: %1</source>
        <translation>Données d’exemple&#xa0;: %1</translation>
    </message>
    <message>
        <source>%1 lost power</source>
        <translation>coupure d’alimentation de %1</translation>
    </message>
    <message>
        <source>%1 fenced %2</source>
        <translation>fencing de %2 effectué par %1</translation>
    </message>
    <message>
        <source>resync of %1 started</source>
        <translation>début de la resynchronisation de %1</translation>
    </message>
    <message>
        <source>resync of %1 finished</source>
        <translation>fin de la resynchronisation de %1</translation>
    </message>
    <message>
        <source>The test file %1 may remain on %2. It is unused and can be deleted</source>
        <translation>Le fichier de test %1 est peut-être resté sur %2. Il est inutilisé et peut être supprimé</translation>
    </message>
    <message>
        <source>%1 may remain on %2 as a pending change. Activate it or delete it</source>
        <translation>%1 est peut-être resté sur %2 en tant que modification en attente. Activez ou supprimez ce fichier</translation>
    </message>
    <message>
        <source>No failover if %1 fails</source>
        <translation>Pas de bascule si %1 tombe en panne</translation>
    </message>
    <message>
        <source>No failover if %1 loses its network</source>
        <translation>Pas de bascule si %1 perd son réseau</translation>
    </message>
    <message>
        <source>At risk if the quorum server fails</source>
        <translation>Risque si le serveur de quorum tombe en panne</translation>
    </message>
    <message>
        <source>At risk if replication fails</source>
        <translation>Risque si la réplication est coupée</translation>
    </message>
    <message>
        <source>No failover if the cluster link fails</source>
        <translation>Pas de bascule si le lien du cluster est coupé</translation>
    </message>
    <message>
        <source>At risk if the BMC of %1 fails</source>
        <translation>Risque si la carte IPMI de %1 tombe en panne</translation>
    </message>
    <message>
        <source>%1 is not a SHA256 fingerprint as printed by ssh-keygen -l</source>
        <translation>%1 n’est pas une empreinte SHA256 au format de ssh-keygen -l</translation>
    </message>
    <message>
        <source>%1 is not in a cluster; give the addresses of both servers to set one up</source>
        <translation>%1 ne fait partie d’aucun cluster&#xa0;; indiquez les adresses des deux serveurs pour en créer un</translation>
    </message>
    <message>
        <source>%1 is already in a cluster; give only that address</source>
        <translation>%1 fait déjà partie d’un cluster&#xa0;; indiquez uniquement cette adresse</translation>
    </message>
    <message>
        <source>expected a NAME, one or two addresses, and a valid role</source>
        <translation>arguments attendus&#xa0;: NAME, une ou deux adresses et un rôle valide</translation>
    </message>
    <message>
        <source>A cluster named %1 already exists.</source>
        <translation>Un cluster nommé %1 existe déjà.</translation>
    </message>
    <message>
        <source>Cluster %1 was saved to %2</source>
        <translation>Le cluster %1 a été enregistré dans %2</translation>
    </message>
    <message>
        <source>expected a CLUSTER and at least one FINGERPRINT</source>
        <translation>arguments attendus&#xa0;: CLUSTER et au moins une empreinte (FINGERPRINT)</translation>
    </message>
    <message>
        <source>%1: connected</source>
        <translation>%1&#xa0;: connecté</translation>
    </message>
    <message>
        <source>add a cluster, or two new servers</source>
        <translation>ajouter un cluster ou deux nouveaux serveurs</translation>
    </message>
    <message>
        <source>ADDRESS is [user@]host[:port]. With one address, discovers the cluster of that node. With two, saves two servers for the setup command. --host-key accepts an unknown host key that has this SHA256 fingerprint. ROLE is observer (the default), operator or administrator.</source>
        <translation>ADDRESS s’écrit [utilisateur@]hôte[:port]. Avec une seule adresse, la commande détecte le cluster de ce nœud. Avec deux adresses, elle enregistre deux serveurs pour la commande setup. --host-key accepte une clé d’hôte inconnue qui a cette empreinte SHA256. ROLE vaut observer (par défaut), operator ou administrator.</translation>
    </message>
    <message>
        <source>accept host keys by fingerprint</source>
        <translation>accepter des clés d’hôte par leur empreinte</translation>
    </message>
    <message>
        <source>Connects to each machine and saves its unknown host key if it has one of these SHA256 fingerprints. A changed host key is never accepted.</source>
        <translation>Se connecte à chaque machine et enregistre sa clé d’hôte inconnue si elle a l’une de ces empreintes SHA256. Une clé d’hôte modifiée n’est jamais acceptée.</translation>
    </message>
    <message>
        <source>%1: unknown host key %2; compare it with the machine&apos;s own, then pass it to binomectl trust or to --host-key</source>
        <translation>%1&#xa0;: clé d’hôte inconnue %2&#xa0;; comparez-la à celle de la machine, puis passez-la à binomectl trust ou à --host-key</translation>
    </message>
    <message>
        <source>%1 must contain one or two passwords, one per line</source>
        <translation>%1 doit contenir un ou deux mots de passe, un par ligne</translation>
    </message>
    <message>
        <source>expected a CLUSTER and one of: %1</source>
        <translation>arguments attendus&#xa0;: CLUSTER et l’une de ces actions&#xa0;: %1</translation>
    </message>
    <message>
        <source>STAGE is one of: %1</source>
        <translation>Valeurs possibles de STAGE&#xa0;: %1</translation>
    </message>
    <message>
        <source>Failing since %1</source>
        <translation>En échec depuis %1</translation>
    </message>
    <message>
        <source>%1 belongs to another cluster, “%2”. Remove it from that cluster first.</source>
        <translation>%1 appartient à un autre cluster, «&#xa0;%2&#xa0;». Retirez-le d’abord de ce cluster.</translation>
    </message>
    <message>
        <source>%1 has Pacemaker resources from an earlier cluster. Back them up and remove them first.</source>
        <translation>%1 contient des ressources Pacemaker d’un ancien cluster. Sauvegardez-les, puis supprimez-les.</translation>
    </message>
    <message>
        <source>corosync.conf differs between the nodes. Activate one version on the Configuration page.</source>
        <translation>corosync.conf n’est pas identique sur les deux nœuds. Activez une même version depuis la page Configuration.</translation>
    </message>
    <message>
        <source>The nodes have different corosync keys.</source>
        <translation>Les clés corosync des deux nœuds sont différentes.</translation>
    </message>
    <message>
        <source>The nodes do not see each other in corosync. Check that UDP ports 5405 to 5412 are open between them.</source>
        <translation>Les nœuds ne se voient pas dans corosync. Vérifiez que les ports UDP 5405 à 5412 sont ouverts entre eux.</translation>
    </message>
    <message>
        <source>corosync link %1 is disconnected. Check its cable.</source>
        <translation>Le lien corosync %1 est déconnecté. Vérifiez son câble.</translation>
    </message>
    <message>
        <source>Add the second corosync link</source>
        <translation>Ajouter le second lien corosync</translation>
    </message>
    <message>
        <source>Start the cluster on both nodes</source>
        <translation>Démarrer le cluster sur les deux nœuds</translation>
    </message>
    <message>
        <source>The cluster has resources. Pacemaker may start or move them.</source>
        <translation>Le cluster contient des ressources. Pacemaker peut les démarrer ou les déplacer.</translation>
    </message>
    <message>
        <source>Remove the cluster</source>
        <translation>Supprimer le cluster</translation>
    </message>
    <message>
        <source>The cluster has resources or fence devices. Remove them first.</source>
        <translation>Le cluster contient des ressources ou des équipements de fencing. Supprimez-les d’abord.</translation>
    </message>
    <message>
        <source>Cluster</source>
        <translation>Cluster</translation>
    </message>
    <message>
        <source>Creates the corosync key and configuration, then starts corosync and Pacemaker on both nodes.</source>
        <translation>Crée la clé et la configuration de corosync, puis démarre corosync et Pacemaker sur les deux nœuds.</translation>
    </message>
    <message>
        <source>The cluster services on %1 did not stop.</source>
        <translation>Les services du cluster ne se sont pas arrêtés sur %1.</translation>
    </message>
    <message>
        <source>Create the corosync key on %1</source>
        <translation>Créer la clé corosync sur %1</translation>
    </message>
    <message>
        <source>%1 has no corosync key.</source>
        <translation>%1 n’a pas de clé corosync.</translation>
    </message>
    <message>
        <source>Copy the corosync key to %1</source>
        <translation>Copier la clé corosync sur %1</translation>
    </message>
    <message>
        <source>Start %1 on both nodes</source>
        <translation>Démarrer %1 sur les deux nœuds</translation>
    </message>
    <message>
        <source>Stop Debian&apos;s default cluster on %1</source>
        <translation>Arrêter le cluster par défaut de Debian sur %1</translation>
    </message>
    <message>
        <source>Pacemaker does not show both nodes online. Check “journalctl -u pacemaker” on each node.</source>
        <translation>Pacemaker ne voit pas les deux nœuds en ligne. Consultez «&#xa0;journalctl -u pacemaker&#xa0;» sur chaque nœud.</translation>
    </message>
    <message>
        <source>Stop the cluster on %1 and back up its files</source>
        <translation>Arrêter le cluster sur %1 et sauvegarder ses fichiers</translation>
    </message>
    <message>
        <source>No device can fence %1. Setup does not change fence devices that it did not create, so add one by hand.</source>
        <translation>Aucun équipement n’assure le fencing de %1. L’assistant ne modifie pas les équipements qu’il n’a pas créés&#xa0;: ajoutez-en un manuellement.</translation>
    </message>
    <message>
        <source>Fencing is disabled. Set stonith-enabled to true.</source>
        <translation>Le fencing est désactivé. Réglez stonith-enabled sur true.</translation>
    </message>
    <message>
        <source>Setup did not create or test these fence devices. Test each one with the Fence action.</source>
        <translation>L’assistant n’a ni créé ni testé ces équipements de fencing. Testez chacun d’eux avec l’action Fencer.</translation>
    </message>
    <message>
        <source>Existing devices, not tested</source>
        <translation>Équipements existants, non testés</translation>
    </message>
    <message>
        <source>Enter the BMC of %1 as user@address.</source>
        <translation>Saisissez la carte IPMI de %1 sous la forme utilisateur@adresse.</translation>
    </message>
    <message>
        <source>The BMC of %1 is unreachable or rejected the stored password, so %1 cannot be fenced.</source>
        <translation>La carte IPMI de %1 est injoignable ou refuse le mot de passe enregistré&#xa0;: le fencing de %1 est impossible.</translation>
    </message>
    <message>
        <source>Configure the fence devices</source>
        <translation>Configurer les équipements de fencing</translation>
    </message>
    <message>
        <source>The BMC password of %1 is required.</source>
        <translation>Le mot de passe de la carte IPMI de %1 est requis.</translation>
    </message>
    <message>
        <source>Test fencing of %1</source>
        <translation>Tester le fencing de %1</translation>
    </message>
    <message>
        <source>%1 will be powered off and on again, without a shutdown.</source>
        <translation>%1 sera éteint de force, puis rallumé.</translation>
    </message>
    <message>
        <source>%1 is running resources: %2. Put it in standby first.</source>
        <translation>%1 exécute des ressources&#xa0;: %2. Mettez-le d’abord en standby.</translation>
    </message>
    <message>
        <source>%1 is running DRBD or a virtual machine. Stop them first.</source>
        <translation>%1 exécute DRBD ou une VM. Arrêtez-les d’abord.</translation>
    </message>
    <message>
        <source>The other node would lose quorum. Restore the vote of the quorum server first.</source>
        <translation>L’autre nœud perdrait le quorum. Rétablissez d’abord le vote du serveur de quorum.</translation>
    </message>
    <message>
        <source>%1 reports no boot ID, so a reboot cannot be verified.</source>
        <translation>%1 ne fournit pas d’identifiant de démarrage&#xa0;: son redémarrage ne peut pas être vérifié.</translation>
    </message>
    <message>
        <source>Remove the fence devices</source>
        <translation>Supprimer les équipements de fencing</translation>
    </message>
    <message>
        <source>Fencing is required while the cluster has resources.</source>
        <translation>Le fencing est obligatoire tant que le cluster contient des ressources.</translation>
    </message>
    <message>
        <source>Fencing</source>
        <translation>Fencing</translation>
    </message>
    <message>
        <source>Configures IPMI fencing, then tests it once on each node.</source>
        <translation>Configure le fencing par IPMI, puis le teste une fois sur chaque nœud.</translation>
    </message>
    <message>
        <source>%1 cannot log in to the BMC at %2. Check the address, the user, the password and the IPMI cipher suite (3 or 17).</source>
        <translation>%1 ne peut pas se connecter à la carte IPMI %2. Vérifiez l’adresse, l’utilisateur, le mot de passe et la suite de chiffrement IPMI (3 ou 17).</translation>
    </message>
    <message>
        <source>Both BMCs report the same GUID, so the addresses may point to the same server. Correct the addresses.</source>
        <translation>Les deux cartes IPMI renvoient le même GUID&#xa0;: leurs adresses désignent peut-être le même serveur. Corrigez les adresses.</translation>
    </message>
    <message>
        <source>The BMC at %1 belongs to %2, not to %3. Swap the BMC addresses.</source>
        <translation>La carte IPMI %1 appartient à %2, et non à %3. Intervertissez les deux adresses.</translation>
    </message>
    <message>
        <source>The GUID of the BMC at %1 does not match %2, so it may belong to another server. Correct the address. If %2 cannot read its own GUID, enter it in the settings.</source>
        <translation>Le GUID de la carte IPMI %1 ne correspond pas à %2&#xa0;: elle appartient peut-être à un autre serveur. Corrigez l’adresse. Si %2 ne peut pas lire son propre GUID, saisissez-le dans les paramètres.</translation>
    </message>
    <message>
        <source>Check that each BMC belongs to its node</source>
        <translation>Vérifier que chaque carte IPMI appartient à son nœud</translation>
    </message>
    <message>
        <source>The BMC of %1 rejected the stored password.</source>
        <translation>La carte IPMI de %1 a refusé le mot de passe enregistré.</translation>
    </message>
    <message>
        <source>Store the BMC password of %1 on %2</source>
        <translation>Enregistrer sur %2 le mot de passe de la carte IPMI de %1</translation>
    </message>
    <message>
        <source>Create the fence device for %1</source>
        <translation>Créer l’équipement de fencing de %1</translation>
    </message>
    <message>
        <source>The fence device for %1 did not start. Check “crm_mon -1r” on %2.</source>
        <translation>L’équipement de fencing de %1 n’a pas démarré. Consultez «&#xa0;crm_mon -1r&#xa0;» sur %2.</translation>
    </message>
    <message>
        <source>Remove the fence device for %1</source>
        <translation>Supprimer l’équipement de fencing de %1</translation>
    </message>
    <message>
        <source>The fence device for %1 still exists.</source>
        <translation>L’équipement de fencing de %1 existe toujours.</translation>
    </message>
    <message>
        <source>Enable fencing</source>
        <translation>Activer le fencing</translation>
    </message>
    <message>
        <source>Fencing is still disabled.</source>
        <translation>Le fencing est toujours désactivé.</translation>
    </message>
    <message>
        <source>Fence %1 and wait for it to rejoin</source>
        <translation>Lancer le fencing de %1 et attendre son retour dans le cluster</translation>
    </message>
    <message>
        <source>%1 did not respond after rebooting. Check its console.</source>
        <translation>%1 ne répond pas après son redémarrage. Consultez sa console.</translation>
    </message>
    <message>
        <source>%1 has rebooted but has not rejoined. Run the Cluster stage.</source>
        <translation>%1 a redémarré, mais n’a pas réintégré le cluster. Exécutez la phase Cluster.</translation>
    </message>
    <message>
        <source>The test was not recorded in the CIB.</source>
        <translation>Le test n’a pas été enregistré dans la CIB.</translation>
    </message>
    <message>
        <source>Enter an IP address as the cluster address of %1. Debian resolves a server&apos;s own name to a loopback address, which would isolate the node.</source>
        <translation>Saisissez une adresse IP pour %1 sur le réseau du cluster. Debian résout le nom du serveur en une adresse de loopback, ce qui empêcherait le nœud de rejoindre le cluster.</translation>
    </message>
    <message>
        <source>No interface of %1 has the address %2. Correct the address.</source>
        <translation>Aucune interface de %1 n’a l’adresse %2. Corrigez l’adresse.</translation>
    </message>
    <message>
        <source>%1 cannot ping %2. Check the cable, the switch and the firewall.</source>
        <translation>%2 ne répond pas au ping de %1. Vérifiez le câble, le switch et le pare-feu.</translation>
    </message>
    <message>
        <source>%1 has no interface %2. Its interfaces are: %3</source>
        <translation>%1 n’a pas d’interface %2. Interfaces disponibles&#xa0;: %3</translation>
    </message>
    <message>
        <source>Interface %2 on %1 or its address is already in use. Choose an interface that has no address and is not part of a bridge or bond.</source>
        <translation>L’interface %2 de %1, ou son adresse, est déjà utilisée. Choisissez une interface sans adresse, hors de tout bridge ou bond.</translation>
    </message>
    <message>
        <source>%1 does not use /etc/network/interfaces.d. Configure %2 on %3 with its own network manager.</source>
        <translation>%1 n’utilise pas /etc/network/interfaces.d. Configurez %2 sur %3 avec son gestionnaire de réseau.</translation>
    </message>
    <message>
        <source>No interface of %1 has the address %2. Enter the interface to configure, or correct the address.</source>
        <translation>Aucune interface de %1 n’a l’adresse %2. Indiquez l’interface à configurer, ou corrigez l’adresse.</translation>
    </message>
    <message>
        <source>Both links of %1 use %2, which is a single point of failure.</source>
        <translation>Les deux liens de %1 passent par %2, qui constitue un point unique de défaillance.</translation>
    </message>
    <message>
        <source>Both nodes have the same replication address.</source>
        <translation>Les deux nœuds ont la même adresse de réplication.</translation>
    </message>
    <message>
        <source>Two links</source>
        <translation>Deux liens</translation>
    </message>
    <message>
        <source>The nodes have only one link. If it fails, one node is fenced. Enter replication addresses to add a second link.</source>
        <translation>Un seul lien relie les nœuds&#xa0;: sa coupure entraîne le fencing de l’un d’eux. Saisissez des adresses de réplication pour ajouter un second lien.</translation>
    </message>
    <message>
        <source>One link</source>
        <translation>Un seul lien</translation>
    </message>
    <message>
        <source>The nodes cannot reach each other on the replication link, so the addresses were removed. Check the cable and the interface names.</source>
        <translation>Les nœuds ne communiquent pas par le lien de réplication&#xa0;: les adresses ont été retirées. Vérifiez le câble et le nom des interfaces.</translation>
    </message>
    <message>
        <source>Configure the replication link</source>
        <translation>Configurer le lien de réplication</translation>
    </message>
    <message>
        <source>Remove the replication link</source>
        <translation>Supprimer le lien de réplication</translation>
    </message>
    <message>
        <source>corosync, DRBD or a guest on %1 may be using this link.</source>
        <translation>Ce lien est peut-être utilisé par corosync, DRBD ou une VM de %1.</translation>
    </message>
    <message>
        <source>Remove the address from %1</source>
        <translation>Retirer l’adresse de %1</translation>
    </message>
    <message>
        <source>%1 still has the address.</source>
        <translation>L’adresse est toujours configurée sur %1.</translation>
    </message>
    <message>
        <source>Network</source>
        <translation>Réseau</translation>
    </message>
    <message>
        <source>Checks the cluster link and configures the replication link, usually a direct cable. corosync uses both.</source>
        <translation>Vérifie le réseau du cluster et configure le lien de réplication, en général un câble direct. corosync utilise les deux.</translation>
    </message>
    <message>
        <source>The quorum server is the same machine as %1. Use a third machine.</source>
        <translation>Le serveur de quorum est la même machine que %1. Utilisez une troisième machine.</translation>
    </message>
    <message>
        <source>The clock of %1 is ahead of %2, which would reject its certificates. Enable time synchronization on both.</source>
        <translation>L’horloge de %1 avance par rapport à celle de %2, qui refuserait ses certificats. Activez la synchronisation de l’heure sur les deux machines.</translation>
    </message>
    <message>
        <source>%1 has no apt-get. Install these packages by hand: %2</source>
        <translation>apt-get est absent de %1. Installez ces paquets manuellement&#xa0;: %2</translation>
    </message>
    <message>
        <source>%1 does not run systemd. Start corosync-qnetd there by hand, and make it start at boot.</source>
        <translation>%1 n’utilise pas systemd. Démarrez-y corosync-qnetd manuellement et configurez son démarrage automatique.</translation>
    </message>
    <message>
        <source>The quorum server already serves another cluster named %1. Use another quorum server.</source>
        <translation>Le serveur de quorum est déjà utilisé par un autre cluster nommé %1. Choisissez un autre serveur de quorum.</translation>
    </message>
    <message>
        <source>The cluster uses the quorum server %1. Undo this stage before you add another one.</source>
        <translation>Le cluster utilise déjà le serveur de quorum %1. Annulez cette phase avant d’en ajouter un autre.</translation>
    </message>
    <message>
        <source>A fence action is pending. Wait for it to finish.</source>
        <translation>Un fencing est en cours. Attendez qu’il se termine.</translation>
    </message>
    <message>
        <source>The cluster uses the quorum server %1, not %2.</source>
        <translation>Le cluster utilise le serveur de quorum %1, et non %2.</translation>
    </message>
    <message>
        <source>3 of 3 votes</source>
        <translation>3 votes sur 3</translation>
    </message>
    <message>
        <source>The quorum server %1 is not providing its vote. Enter its address to reconfigure it, or undo this stage.</source>
        <translation>Le serveur de quorum %1 ne fournit pas son vote. Saisissez son adresse pour le reconfigurer, ou annulez cette phase.</translation>
    </message>
    <message>
        <source>No address entered</source>
        <translation>Aucune adresse indiquée</translation>
    </message>
    <message>
        <source>%1 could not be checked: %2</source>
        <translation>Impossible de vérifier %1&#xa0;: %2</translation>
    </message>
    <message>
        <source>Quorum server vote missing</source>
        <translation>Vote du serveur de quorum absent</translation>
    </message>
    <message>
        <source>Restore the vote of the quorum server</source>
        <translation>Rétablir le vote du serveur de quorum</translation>
    </message>
    <message>
        <source>Add the quorum server %1</source>
        <translation>Ajouter le serveur de quorum %1</translation>
    </message>
    <message>
        <source>The quorum server must not be a guest of this cluster.</source>
        <translation>Le serveur de quorum ne doit pas être une VM de ce cluster.</translation>
    </message>
    <message>
        <source>Remove the quorum server</source>
        <translation>Retirer le serveur de quorum</translation>
    </message>
    <message>
        <source>Without a quorum server, one fence device needs pcmk_delay_base, or the nodes can fence each other. Devices created by setup have it.</source>
        <translation>Sans serveur de quorum, un équipement de fencing doit définir pcmk_delay_base pour éviter un fencing mutuel. Les équipements créés par l’assistant le définissent déjà.</translation>
    </message>
    <message>
        <source>Quorum server</source>
        <translation>Serveur de quorum</translation>
    </message>
    <message>
        <source>A quorum server acts as the tie-breaker after a network split. Resources keep running while it is added.</source>
        <translation>Une troisième machine départage les nœuds lorsqu’ils perdent le contact. Son ajout n’interrompt pas les ressources.</translation>
    </message>
    <message>
        <source>The quorum server did not vote, and the previous configuration could not be restored. Both nodes must stay up. Undo this stage now.</source>
        <translation>Le serveur de quorum n’a pas fourni son vote et la configuration précédente n’a pas pu être restaurée. Les deux nœuds doivent rester en service. Annulez cette phase immédiatement.</translation>
    </message>
    <message>
        <source>Start corosync-qnetd on %1</source>
        <translation>Démarrer corosync-qnetd sur %1</translation>
    </message>
    <message>
        <source>%1 cannot connect to TCP port 5403 of %2. Check the address and the firewall.</source>
        <translation>%1 ne peut pas se connecter au port TCP 5403 de %2. Vérifiez l’adresse et le pare-feu.</translation>
    </message>
    <message>
        <source>Check that both nodes reach the quorum server</source>
        <translation>Vérifier que les deux nœuds accèdent au serveur de quorum</translation>
    </message>
    <message>
        <source>Create the certificates</source>
        <translation>Créer les certificats</translation>
    </message>
    <message>
        <source>The new certificate is not valid on both nodes. Check the clocks of all three machines.</source>
        <translation>Le nouveau certificat n’est pas valide sur les deux nœuds. Vérifiez l’horloge des trois machines.</translation>
    </message>
    <message>
        <source>At least one node has no vote from the quorum server. Check “journalctl -u corosync-qdevice” on each node.</source>
        <translation>Au moins un nœud ne reçoit pas le vote du serveur de quorum. Consultez «&#xa0;journalctl -u corosync-qdevice&#xa0;» sur chaque nœud.</translation>
    </message>
    <message>
        <source>Start corosync-qdevice and wait for its vote</source>
        <translation>Démarrer corosync-qdevice et attendre son vote</translation>
    </message>
    <message>
        <source>Start corosync-qdevice, and roll back on failure</source>
        <translation>Démarrer corosync-qdevice (retour arrière en cas d’échec)</translation>
    </message>
    <message>
        <source>The previous configuration was restored. %1</source>
        <translation>La configuration précédente a été restaurée. %1</translation>
    </message>
    <message>
        <source>Stop corosync-qdevice on both nodes</source>
        <translation>Arrêter corosync-qdevice sur les deux nœuds</translation>
    </message>
    <message>
        <source>corosync-qdevice is still running.</source>
        <translation>corosync-qdevice est toujours actif.</translation>
    </message>
    <message>
        <source>Setup of cluster %1</source>
        <translation>Installation du cluster %1</translation>
    </message>
    <message>
        <source>Run each command as root on the machine named in its prompt. The lines that start with + or - show the changes to a file.</source>
        <translation>Exécutez chaque commande en tant que root sur la machine indiquée dans l’invite. Les lignes qui commencent par + ou - montrent les modifications d’un fichier.</translation>
    </message>
    <message>
        <source>The host name of %1 is “%2”. DRBD and Pacemaker require the same name. Rename the server, or the node in the profile.</source>
        <translation>Le nom d’hôte de %1 est «&#xa0;%2&#xa0;». DRBD et Pacemaker exigent qu’il soit identique au nom du nœud. Renommez le serveur, ou modifiez le nom du nœud dans le profil.</translation>
    </message>
    <message>
        <source>%1 does not run systemd, which setup requires.</source>
        <translation>%1 n’utilise pas systemd, dont l’assistant a besoin.</translation>
    </message>
    <message>
        <source>Both node addresses point to the same server.</source>
        <translation>Les adresses des deux nœuds désignent le même serveur.</translation>
    </message>
    <message>
        <source>The clocks of the nodes are more than 5 s apart. Enable time synchronization on both.</source>
        <translation>Les horloges des nœuds ont plus de 5 s d’écart. Activez la synchronisation de l’heure sur les deux nœuds.</translation>
    </message>
    <message>
        <source>The nodes run different systems: %1 and %2.</source>
        <translation>Les nœuds utilisent des systèmes différents&#xa0;: %1 et %2.</translation>
    </message>
    <message>
        <source>Install the cluster packages</source>
        <translation>Installer les paquets du cluster</translation>
    </message>
    <message>
        <source>Servers</source>
        <translation>Serveurs</translation>
    </message>
    <message>
        <source>Checks the host names and clocks of both nodes, and installs corosync and Pacemaker.</source>
        <translation>Vérifie les noms d’hôte et les horloges des deux nœuds, puis installe corosync et Pacemaker.</translation>
    </message>
    <message>
        <source>Not checked</source>
        <translation>Non vérifié</translation>
    </message>
    <message>
        <source>“%1” must be an object.</source>
        <translation>«&#xa0;%1&#xa0;» doit être un objet.</translation>
    </message>
    <message>
        <source>“%1” is not a known setting.</source>
        <translation>«&#xa0;%1&#xa0;» n’est pas un paramètre connu.</translation>
    </message>
    <message>
        <source>“%1” must be an IPv4 address, such as 10.0.0.1/24.</source>
        <translation>«&#xa0;%1&#xa0;» doit être une adresse IPv4, par exemple 10.0.0.1/24.</translation>
    </message>
    <message>
        <source>“%1” is not an interface name.</source>
        <translation>«&#xa0;%1&#xa0;» n’est pas un nom d’interface.</translation>
    </message>
    <message>
        <source>“%1” must have 32 hexadecimal digits.</source>
        <translation>«&#xa0;%1&#xa0;» doit comporter 32 chiffres hexadécimaux.</translation>
    </message>
    <message>
        <source>Setup is not available on the training cluster.</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>L’assistant d’installation n’est pas disponible sur le cluster d’entraînement.</translation>
    </message>
    <message>
        <source>“%1” may contain only letters, digits and hyphens.</source>
        <translation>«&#xa0;%1&#xa0;» ne peut contenir que des lettres, des chiffres et des tirets.</translation>
    </message>
    <message>
        <source>Setup requires two nodes and at most one quorum server.</source>
        <translation>L’installation nécessite deux nœuds et au plus un serveur de quorum.</translation>
    </message>
    <message>
        <source>The replication link requires an address on both nodes.</source>
        <translation>Le lien de réplication nécessite une adresse sur chacun des deux nœuds.</translation>
    </message>
    <message>
        <source>The installation on %1 is incomplete. Run this stage again to finish it.</source>
        <translation>L’installation est incomplète sur %1. Relancez cette phase pour la terminer.</translation>
    </message>
    <message>
        <source>Install packages on %1</source>
        <translation>Installer les paquets sur %1</translation>
    </message>
    <message>
        <source>Write %1 on %2</source>
        <translation>Écrire %1 sur %2</translation>
    </message>
    <message>
        <source>Needs attention</source>
        <translation>Intervention requise</translation>
    </message>
    <message>
        <source>Requires both nodes online</source>
        <translation>Prérequis&#xa0;: deux nœuds en ligne</translation>
    </message>
    <message>
        <source>%1 runs Proxmox VE. Setup supports only Debian with Pacemaker.</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>%1 utilise Proxmox VE. L’assistant ne prend en charge que Debian avec Pacemaker.</translation>
    </message>
    <message>
        <source>Setup: %1</source>
        <translation>Installation&#xa0;: %1</translation>
    </message>
    <message>
        <source>This stage is already done.</source>
        <translation>Cette phase est déjà terminée.</translation>
    </message>
    <message>
        <source>There is nothing to undo.</source>
        <translation>Aucune modification à annuler.</translation>
    </message>
    <message>
        <source>The check returned incomplete output.</source>
        <translation>La sortie de la vérification est incomplète.</translation>
    </message>
    <message>
        <source>Setup requires root. Log in as root, or enable sudo.</source>
        <translation>L’installation nécessite les droits root. Connectez-vous en tant que root ou activez sudo.</translation>
    </message>
    <message>
        <source>This server is also named %1. The second node requires a different host name.</source>
        <translation>Ce serveur s’appelle lui aussi %1. Le second nœud doit avoir un autre nom d’hôte.</translation>
    </message>
    <message>
        <source>Last check: %1</source>
        <translation>Dernière vérification&#xa0;: %1</translation>
    </message>
    <message>
        <source>Setup: %1 of %2 stages done</source>
        <translation>Installation&#xa0;: %1 sur %2</translation>
    </message>
    <message>
        <source>No cluster yet</source>
        <translation>Pas encore de cluster</translation>
    </message>
    <message>
        <source>Resource %1 is not running</source>
        <translation>La ressource %1 est arrêtée</translation>
    </message>
    <message>
        <source>Resource %1: state unknown</source>
        <translation>Ressource %1&#xa0;: état inconnu</translation>
    </message>
    <message numerus="yes">
        <source>%n resource(s) not running</source>
        <translation>
            <numerusform>%n ressource arrêtée</numerusform>
            <numerusform>%n ressources arrêtées</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>State of %n resource(s) unknown</source>
        <translation>
            <numerusform>État inconnu pour %n ressource</numerusform>
            <numerusform>État inconnu pour %n ressources</numerusform>
        </translation>
    </message>
    <message>
        <source>No resources configured to run</source>
        <translation>Aucune ressource configurée pour démarrer</translation>
    </message>
    <message numerus="yes">
        <source>%1 of %n resource(s) running</source>
        <translation>
            <numerusform>%1 ressource en service sur %n</numerusform>
            <numerusform>Ressources en service&#xa0;: %1 sur %n</numerusform>
        </translation>
    </message>
    <message>
        <source>Start resource %1</source>
        <translation>Démarrer la ressource %1</translation>
    </message>
    <message>
        <source>Stop resource %1</source>
        <translation>Arrêter la ressource %1</translation>
    </message>
    <message>
        <source>Reload corosync.conf</source>
        <translation>Recharger corosync.conf</translation>
    </message>
    <message>
        <source>corosync.conf was changed but never loaded. If setup did not make this change, review the file on the Configuration page first.</source>
        <translation>corosync.conf a été modifié sans être rechargé. Si cette modification ne vient pas de l’assistant, relisez d’abord le fichier sur la page Configuration.</translation>
    </message>
    <message>
        <source>Pacemaker has no node named %1. Use Pacemaker&apos;s node names in the profile.</source>
        <translation>Pacemaker n’a pas de nœud nommé %1. Dans le profil, utilisez les mêmes noms de nœuds que Pacemaker.</translation>
    </message>
    <message>
        <source>Fencing will be enabled. Pacemaker will then reboot any node that fails.</source>
        <translation>Le fencing sera activé. Pacemaker redémarrera désormais tout nœud défaillant.</translation>
    </message>
    <message>
        <source>The cluster has failed actions, which could trigger fencing at once. Clean them up first.</source>
        <translation>Le cluster contient des actions en échec, qui pourraient déclencher un fencing immédiat. Effacez-les d’abord (cleanup).</translation>
    </message>
    <message>
        <source>The subnet of %1 overlaps %2, which is in use. Choose a subnet that exists nowhere else in your network.</source>
        <translation>Le sous-réseau de %1 chevauche %2, déjà utilisé. Choisissez un sous-réseau qui n’existe nulle part ailleurs dans votre réseau.</translation>
    </message>
    <message>
        <source>Requires the Cluster stage</source>
        <translation>Prérequis&#xa0;: phase Cluster</translation>
    </message>
    <message>
        <source>A node is missing, so the new configuration was kept. Run this stage again when both nodes are online.</source>
        <translation>Un nœud est absent&#xa0;: la nouvelle configuration a été conservée. Relancez cette phase lorsque les deux nœuds seront en ligne.</translation>
    </message>
    <message>
        <source>Installing packages on %1 would restart corosync or Pacemaker. Put the node in standby and update it first.</source>
        <translation>L’installation de paquets sur %1 redémarrerait corosync ou Pacemaker. Mettez d’abord le nœud en standby et mettez-le à jour.</translation>
    </message>
    <message>
        <source>This system has no stage named %1.</source>
        <translation>Aucune phase ne s’appelle %1 sur ce système.</translation>
    </message>
    <message>
        <source>“%1” is not one of the possible values.</source>
        <translation>«&#xa0;%1&#xa0;» ne fait pas partie des valeurs possibles.</translation>
    </message>
    <message>
        <source>BMC password</source>
        <translation>Mot de passe IPMI</translation>
    </message>
    <message>
        <source>The system on %1 is not supported, or differs from the system on the other node.</source>
        <translation>Le système de %1 n’est pas pris en charge, ou diffère de celui de l’autre nœud.</translation>
    </message>
    <message>
        <source>Unused disk</source>
        <translation>Disque inutilisé</translation>
    </message>
    <message>
        <source>“%1” must be a device, such as /dev/sdb.</source>
        <translation>«&#xa0;%1&#xa0;» doit être un périphérique, par exemple /dev/sdb.</translation>
    </message>
    <message>
        <source>Guest name</source>
        <translation>Nom de la VM</translation>
    </message>
    <message>
        <source>“%1” must start with a letter and have 2 to 31 letters, digits or hyphens.</source>
        <translation>«&#xa0;%1&#xa0;» doit commencer par une lettre et compter de 2 à 31 lettres, chiffres ou tirets.</translation>
    </message>
    <message>
        <source>Guest ID</source>
        <translation>Identifiant de la VM</translation>
    </message>
    <message>
        <source>“%1” must be a number, 100 or higher.</source>
        <translation>«&#xa0;%1&#xa0;» doit être un nombre supérieur ou égal à 100.</translation>
    </message>
    <message>
        <source>Memory (MiB)</source>
        <translation>Mémoire (Mio)</translation>
    </message>
    <message>
        <source>“%1” must be a number of MiB, such as 2048.</source>
        <translation>«&#xa0;%1&#xa0;» doit être un nombre de Mio, par exemple 2048.</translation>
    </message>
    <message>
        <source>Guest disk size</source>
        <translation>Taille du disque de la VM</translation>
    </message>
    <message>
        <source>“%1” must be a size, such as 512M or 32G.</source>
        <translation>«&#xa0;%1&#xa0;» doit être une taille, par exemple 512M ou 32G.</translation>
    </message>
    <message>
        <source>Network bridge</source>
        <translation>Bridge réseau</translation>
    </message>
    <message>
        <source>ISO or disk image</source>
        <translation>Image ISO ou image disque</translation>
    </message>
    <message>
        <source>“%1” must be a path without spaces.</source>
        <translation>«&#xa0;%1&#xa0;» doit être un chemin sans espaces.</translation>
    </message>
    <message>
        <source>The resync of %1 has stopped: %2, %3.</source>
        <translation>La resynchronisation de %1 s’est arrêtée&#xa0;: %2, %3.</translation>
    </message>
    <message>
        <source>%1 % synchronized</source>
        <translation>Synchronisation&#xa0;: %1&#xa0;%</translation>
    </message>
    <message>
        <source>%1 is not in sync yet.</source>
        <translation>%1 n’est pas encore synchronisée.</translation>
    </message>
    <message>
        <source>Write %1</source>
        <translation>Écrire %1</translation>
    </message>
    <message>
        <source>Copy %1 to %2</source>
        <translation>Copier %1 sur %2</translation>
    </message>
    <message>
        <source>Create the metadata of %1 on %2</source>
        <translation>Créer les métadonnées de %1 sur %2</translation>
    </message>
    <message>
        <source>%1 on %2 has no DRBD metadata.</source>
        <translation>%1 sur %2 n’a pas de métadonnées DRBD.</translation>
    </message>
    <message>
        <source>%1 does not connect. Check the replication link and the firewalls.</source>
        <translation>%1 ne se connecte pas. Vérifiez le lien de réplication et les pare-feu.</translation>
    </message>
    <message>
        <source>Connect %1</source>
        <translation>Connecter %1</translation>
    </message>
    <message>
        <source>Start the first sync of %1 from %2</source>
        <translation>Lancer la synchronisation initiale de %1 depuis %2</translation>
    </message>
    <message>
        <source>%1 is not UpToDate on %2.</source>
        <translation>%1 n’est pas UpToDate sur %2.</translation>
    </message>
    <message>
        <source>Wait until %1 is in sync</source>
        <translation>Attendre la synchronisation de %1</translation>
    </message>
    <message>
        <source>it is read-only</source>
        <translation>il est en lecture seule</translation>
    </message>
    <message>
        <source>it has the partition %1</source>
        <translation>il contient la partition %1</translation>
    </message>
    <message>
        <source>it is used as %1</source>
        <translation>il est utilisé comme %1</translation>
    </message>
    <message>
        <source>it has a signature of type %1</source>
        <translation>il contient une signature de type %1</translation>
    </message>
    <message>
        <source>%1 refers to it</source>
        <translation>%1 y fait référence</translation>
    </message>
    <message>
        <source>it belongs to %1</source>
        <translation>il appartient à %1</translation>
    </message>
    <message>
        <source>it cannot be opened exclusively</source>
        <translation>il ne peut pas être ouvert en mode exclusif</translation>
    </message>
    <message>
        <source>it contains data at byte %1</source>
        <translation>il contient des données à l’octet %1</translation>
    </message>
    <message>
        <source>the check with %1 failed</source>
        <translation>le contrôle avec %1 a échoué</translation>
    </message>
    <message>
        <source>%1 on %2 is not blank: %3. Choose another disk, or erase this one completely if its data is no longer needed.</source>
        <translation>%1 sur %2 n’est pas vierge&#xa0;: %3. Choisissez un autre disque, ou effacez entièrement celui-ci si ses données ne servent plus.</translation>
    </message>
    <message>
        <source>Enter the disk of %1.</source>
        <translation>Indiquez le disque de %1.</translation>
    </message>
    <message>
        <source>%1 has no disk named %2.</source>
        <translation>%1 n’a pas de disque nommé %2.</translation>
    </message>
    <message>
        <source>%1 on %2 (%3, serial number %4) is not in use, has no partitions or signatures, and all sampled blocks are empty.</source>
        <translation>%1 sur %2 (%3, numéro de série %4) n’a ni partition ni signature, n’est pas utilisé, et tous les blocs échantillonnés sont vides.</translation>
    </message>
    <message>
        <source>the checks did not finish</source>
        <translation>les contrôles n’ont pas abouti</translation>
    </message>
    <message>
        <source>Disks of %1: %2</source>
        <translation>Disques de %1&#xa0;: %2</translation>
    </message>
    <message>
        <source>Both nodes see the same disk (WWN %1). Replication requires a separate disk in each node.</source>
        <translation>Les deux nœuds voient le même disque (WWN %1). La réplication exige un disque distinct dans chaque nœud.</translation>
    </message>
    <message>
        <source>The disks differ in size. Only %1 can be replicated.</source>
        <translation>Les disques n’ont pas la même taille. La réplication est limitée à %1.</translation>
    </message>
    <message>
        <source>%1 on %2 reports no serial number. Make sure that it is the right disk.</source>
        <translation>%1 sur %2 n’indique pas de numéro de série. Vérifiez qu’il s’agit du bon disque.</translation>
    </message>
    <message>
        <source>%1 on %2 is no longer the disk that was confirmed.</source>
        <translation>%1 sur %2 ne correspond plus au disque que vous avez confirmé.</translation>
    </message>
    <message>
        <source>%1 has not started on %2. Check the fencing of %3 with “crm_mon -1r” on %2.</source>
        <translation>%1 n’a pas démarré sur %2. Vérifiez le fencing de %3 avec «&#xa0;crm_mon -1r&#xa0;» sur %2.</translation>
    </message>
    <message>
        <source>Crash %1 and wait for %2 to start on %3</source>
        <translation>Provoquer un plantage de %1 et attendre le démarrage de %2 sur %3</translation>
    </message>
    <message>
        <source>The failover was not measured. Run the drill again.</source>
        <translation>La bascule n’a pas été mesurée. Relancez le test.</translation>
    </message>
    <message>
        <source>Last drill: %1. The time does not include the guest&apos;s own boot.</source>
        <translation>Dernier test&#xa0;: %1. Cette durée n’inclut pas le démarrage du système de la VM.</translation>
    </message>
    <message>
        <source>Failover in %1</source>
        <translation>Bascule en %1</translation>
    </message>
    <message>
        <source>Requires a running guest</source>
        <translation>Prérequis&#xa0;: VM en marche</translation>
    </message>
    <message>
        <source>Requires fencing</source>
        <translation>Prérequis&#xa0;: fencing</translation>
    </message>
    <message>
        <source>%1 also runs %2. Move these resources to the other node first.</source>
        <translation>%1 exécute aussi %2. Déplacez d’abord ces ressources sur l’autre nœud.</translation>
    </message>
    <message>
        <source>A kernel crash cannot be triggered on %1, because it is a container or reports no boot ID.</source>
        <translation>Impossible de provoquer un plantage du noyau sur %1&#xa0;: c’est un conteneur, ou il ne fournit pas d’identifiant de démarrage.</translation>
    </message>
    <message>
        <source>The failover of %1 is not ready: %2</source>
        <translation>La bascule de %1 n’est pas prête&#xa0;: %2</translation>
    </message>
    <message>
        <source>Failover drill: crash %1</source>
        <translation>Test de bascule&#xa0;: plantage de %1</translation>
    </message>
    <message>
        <source>A kernel crash will be triggered on %1. %2 will lose any unsaved data, as in a power failure.</source>
        <translation>Un plantage du noyau de %1 va être provoqué. %2 perdra ses données non enregistrées, comme lors d’une coupure de courant.</translation>
    </message>
    <message>
        <source>Reset the failover drill</source>
        <translation>Réinitialiser le test de bascule</translation>
    </message>
    <message>
        <source>Failover drill</source>
        <translation>Test de bascule</translation>
    </message>
    <message>
        <source>Crashes the node that runs the guest, and measures the time until the guest runs on the other node.</source>
        <translation>Provoque un plantage du nœud qui héberge la VM, puis mesure le délai de redémarrage de la VM sur l’autre nœud.</translation>
    </message>
    <message>
        <source>DRBD mode</source>
        <translation>Mode DRBD</translation>
    </message>
    <message>
        <source>Dual-primary (live migration)</source>
        <translation>Double primaire (migration à chaud)</translation>
    </message>
    <message>
        <source>Single-primary (no live migration)</source>
        <translation>Primaire unique (sans migration à chaud)</translation>
    </message>
    <message>
        <source>Not requested</source>
        <translation>Non demandée</translation>
    </message>
    <message>
        <source>%1 was not found on a node where DRBD is Primary. Copy it there.</source>
        <translation>%1 est introuvable sur les nœuds où DRBD est Primary. Copiez-y ce fichier.</translation>
    </message>
    <message>
        <source>The disk of %1 already contains data. Clear the image setting to start the guest from that data.</source>
        <translation>Le disque de %1 contient déjà des données. Laissez le champ de l’image vide pour démarrer la VM sur ces données.</translation>
    </message>
    <message>
        <source>libvirt on %1 already has a guest named %2.</source>
        <translation>Une VM nommée %2 existe déjà dans libvirt sur %1.</translation>
    </message>
    <message>
        <source>%1 has no bridge named %2. Create it on both nodes.</source>
        <translation>%1 n’a pas de bridge nommé %2. Créez-le sur les deux nœuds.</translation>
    </message>
    <message>
        <source>%1 does not exist on %2.</source>
        <translation>%1 n’existe pas sur %2.</translation>
    </message>
    <message>
        <source>%1 does not have enough memory for this guest.</source>
        <translation>%1 n’a pas assez de mémoire pour cette VM.</translation>
    </message>
    <message>
        <source>%1 has no hardware virtualization, so the guest will be very slow. Enable it in the firmware.</source>
        <translation>La virtualisation matérielle n’est pas disponible sur %1&#xa0;: la VM sera très lente. Activez-la dans le BIOS.</translation>
    </message>
    <message>
        <source>Pacemaker already has a resource named %1. Choose another guest name.</source>
        <translation>Une ressource Pacemaker nommée %1 existe déjà. Choisissez un autre nom de VM.</translation>
    </message>
    <message>
        <source>%1 differs between the nodes. Copy the correct file to the other node.</source>
        <translation>%1 diffère d’un nœud à l’autre. Copiez le bon fichier sur l’autre nœud.</translation>
    </message>
    <message>
        <source>%1 runs on %2</source>
        <translation>%1 s’exécute sur %2</translation>
    </message>
    <message>
        <source>Enter the full path of the image.</source>
        <translation>Indiquez le chemin complet de l’image.</translation>
    </message>
    <message>
        <source>The disk of %1 holds an incomplete copy of an image.</source>
        <translation>Le disque de %1 contient une copie incomplète d’une image.</translation>
    </message>
    <message>
        <source>Without a bridge, the guest has no network interface.</source>
        <translation>Sans bridge, la VM n’a pas d’interface réseau.</translation>
    </message>
    <message>
        <source>Without an image, the guest has no operating system to boot.</source>
        <translation>Sans image, la VM n’a aucun système à démarrer.</translation>
    </message>
    <message>
        <source>Create the guest %1</source>
        <translation>Créer la VM %1</translation>
    </message>
    <message>
        <source>Remove the guest %1</source>
        <translation>Retirer la VM %1</translation>
    </message>
    <message>
        <source>The guest&apos;s disk and its data are kept.</source>
        <translation>Le disque de la VM et ses données sont conservés.</translation>
    </message>
    <message>
        <source>Remove %1 from %2</source>
        <translation>Supprimer %1 sur %2</translation>
    </message>
    <message>
        <source>%1 still exists on %2.</source>
        <translation>%1 existe toujours sur %2.</translation>
    </message>
    <message>
        <source>First guest</source>
        <translation>Première VM</translation>
    </message>
    <message>
        <source>Creates a libvirt guest on the replicated disk and adds it as a Pacemaker resource.</source>
        <translation>Crée une VM libvirt sur le disque répliqué et la déclare comme ressource Pacemaker.</translation>
    </message>
    <message>
        <source>libvirt does not respond on %1.</source>
        <translation>libvirt ne répond pas sur %1.</translation>
    </message>
    <message>
        <source>Start libvirt</source>
        <translation>Démarrer libvirt</translation>
    </message>
    <message>
        <source>The disk of %1 differs from %2.</source>
        <translation>Le disque de %1 diffère de %2.</translation>
    </message>
    <message>
        <source>Copy %1 to the disk of %2</source>
        <translation>Copier %1 sur le disque de %2</translation>
    </message>
    <message>
        <source>%1 was not changed.</source>
        <translation>%1 n’a pas été modifié.</translation>
    </message>
    <message>
        <source>Mark the disk as used</source>
        <translation>Marquer le disque comme utilisé</translation>
    </message>
    <message>
        <source>Add %1 to Pacemaker</source>
        <translation>Ajouter %1 à Pacemaker</translation>
    </message>
    <message>
        <source>Pacemaker has not started %1. Check “crm_mon -1r” on %2.</source>
        <translation>Pacemaker n’a pas démarré %1. Consultez «&#xa0;crm_mon -1r&#xa0;» sur %2.</translation>
    </message>
    <message>
        <source>Pacemaker would restart %1 instead of migrating it. Check that DRBD is promoted on both nodes.</source>
        <translation>Pacemaker redémarrerait %1 au lieu de la migrer. Vérifiez que DRBD est promu sur les deux nœuds.</translation>
    </message>
    <message>
        <source>Remove live migration</source>
        <translation>Retirer la migration à chaud</translation>
    </message>
    <message>
        <source>The keys are kept, because other guests use them.</source>
        <translation>Les clés sont conservées, car d’autres VM les utilisent.</translation>
    </message>
    <message>
        <source>Live migration</source>
        <translation>Migration à chaud</translation>
    </message>
    <message>
        <source>Sets up SSH between the nodes over the replication link, then migrates the guest in each direction.</source>
        <translation>Configure SSH entre les nœuds sur le lien de réplication, puis migre la VM dans chaque sens.</translation>
    </message>
    <message>
        <source>The node returned no Ed25519 key.</source>
        <translation>Le nœud n’a renvoyé aucune clé Ed25519.</translation>
    </message>
    <message>
        <source>%1 cannot log in to %2 at %3. Allow root logins with a key in sshd_config.</source>
        <translation>%1 ne peut pas se connecter à %2 (%3). Autorisez la connexion de root par clé dans sshd_config.</translation>
    </message>
    <message>
        <source>Allow %1 to log in to %2</source>
        <translation>Autoriser %1 à se connecter à %2</translation>
    </message>
    <message>
        <source>Remove the migration keys from %1</source>
        <translation>Supprimer les clés de migration sur %1</translation>
    </message>
    <message>
        <source>Enable live migration for %1</source>
        <translation>Activer la migration à chaud de %1</translation>
    </message>
    <message>
        <source>Disable live migration for %1</source>
        <translation>Désactiver la migration à chaud de %1</translation>
    </message>
    <message>
        <source>%1 is still in the CIB.</source>
        <translation>%1 figure toujours dans la CIB.</translation>
    </message>
    <message>
        <source>Remove the test result from the CIB</source>
        <translation>Supprimer le résultat du test dans la CIB</translation>
    </message>
    <message>
        <source>DRBD requires a replication link. Configure it in the Network stage.</source>
        <translation>DRBD exige un lien de réplication. Configurez-le dans la phase Réseau.</translation>
    </message>
    <message>
        <source>The kernel of %1 has no DRBD module. Install Debian&apos;s standard kernel.</source>
        <translation>Le noyau de %1 n’a pas de module DRBD. Installez le noyau standard de Debian.</translation>
    </message>
    <message>
        <source>The nodes have different major versions of DRBD.</source>
        <translation>Les nœuds n’ont pas la même version majeure de DRBD.</translation>
    </message>
    <message>
        <source>drbd.service is enabled on %1. Disable it, because Pacemaker starts DRBD.</source>
        <translation>drbd.service est activé sur %1. Désactivez-le, car c’est Pacemaker qui démarre DRBD.</translation>
    </message>
    <message>
        <source>lvm.conf on %1 has no devices section. Add one.</source>
        <translation>lvm.conf n’a pas de section devices sur %1. Ajoutez-en une.</translation>
    </message>
    <message>
        <source>%1 has a volume group named “binome” that setup did not create. Rename it.</source>
        <translation>%1 a un groupe de volumes «&#xa0;binome&#xa0;» que l’assistant n’a pas créé. Renommez-le.</translation>
    </message>
    <message>
        <source>%1 already has a volume or a DRBD resource named %2. Choose another guest name.</source>
        <translation>%1 a déjà un volume ou une ressource DRBD nommé %2. Choisissez un autre nom de VM.</translation>
    </message>
    <message>
        <source>%1 was created with the other DRBD mode. Select that mode again.</source>
        <translation>%1 a été créée avec l’autre mode DRBD. Sélectionnez de nouveau ce mode.</translation>
    </message>
    <message>
        <source>%1 has only %2 free. Choose a smaller guest disk.</source>
        <translation>%1 n’a que %2 d’espace libre. Réduisez la taille du disque de la VM.</translation>
    </message>
    <message>
        <source>DRBD, in sync</source>
        <translation>DRBD, synchronisé</translation>
    </message>
    <message>
        <source>Resync in progress</source>
        <translation>Resynchronisation en cours</translation>
    </message>
    <message>
        <source>DRBD is stopped on a node</source>
        <translation>DRBD arrêté sur un nœud</translation>
    </message>
    <message>
        <source>%1 is not in sync. See the Replication page.</source>
        <translation>%1 n’est pas synchronisée. Consultez la page Réplication.</translation>
    </message>
    <message>
        <source>Initialize the disks</source>
        <translation>Initialiser les disques</translation>
    </message>
    <message>
        <source>Create the replicated disk of %1</source>
        <translation>Créer le disque répliqué de %1</translation>
    </message>
    <message>
        <source>Both nodes will be Primary, which live migration requires. If the replication link fails, the guest may be restarted on the other node.</source>
        <translation>Les deux nœuds seront Primary, ce qu’exige la migration à chaud. Si le lien de réplication tombe, la VM peut être redémarrée sur l’autre nœud.</translation>
    </message>
    <message>
        <source>Remove the replicated disk of %1</source>
        <translation>Supprimer le disque répliqué de %1</translation>
    </message>
    <message>
        <source>The disk of %1 may contain data, so setup does not remove it.</source>
        <translation>Le disque de %1 peut contenir des données&#xa0;: l’assistant ne le supprime pas.</translation>
    </message>
    <message>
        <source>Replicated storage</source>
        <translation>Stockage répliqué</translation>
    </message>
    <message>
        <source>Creates a volume group on an unused disk of each node, and a DRBD resource for the first guest.</source>
        <translation>Crée un groupe de volumes sur un disque inutilisé de chaque nœud, et une ressource DRBD pour la première VM.</translation>
    </message>
    <message>
        <source>Another file overrides the LVM filter on %1. Add “r|^/dev/drbd|” to global_filter there.</source>
        <translation>Un autre fichier remplace le filtre LVM sur %1. Ajoutez-y «&#xa0;r|^/dev/drbd|&#xa0;» à global_filter.</translation>
    </message>
    <message>
        <source>Create the volume group on %1</source>
        <translation>Créer le groupe de volumes sur %1</translation>
    </message>
    <message>
        <source>%1 on %2 is not in the volume group.</source>
        <translation>%1 sur %2 ne fait pas partie du groupe de volumes.</translation>
    </message>
    <message>
        <source>Create %1 on %2</source>
        <translation>Créer %1 sur %2</translation>
    </message>
    <message>
        <source>%1 is still Primary on %2.</source>
        <translation>%1 est toujours Primary sur %2.</translation>
    </message>
    <message>
        <source>Make %1 Secondary</source>
        <translation>Passer %1 en Secondary</translation>
    </message>
    <message>
        <source>Pacemaker has not promoted %1. Check “crm_mon -1r” on %2.</source>
        <translation>Pacemaker n’a pas promu %1. Consultez «&#xa0;crm_mon -1r&#xa0;» sur %2.</translation>
    </message>
    <message>
        <source>Stop %1 and remove it from Pacemaker</source>
        <translation>Arrêter %1 et la retirer de Pacemaker</translation>
    </message>
    <message>
        <source>set up a cluster, or check its setup</source>
        <translation>installer un cluster ou contrôler son installation</translation>
    </message>
    <message>
        <source>check lists each STAGE and changes nothing; exit status 1 means that a stage is not done. plan shows the next plan. apply runs every remaining plan, including the fence tests and the failover drill, which reboot nodes; with --json it runs only the next one. FILE contains one password, or one line for each node. --quorum-server adds [user@]host[:port] to the profile. runbook prints all commands as Markdown. export prints a profile from which another cluster can be built.</source>
        <translation>check affiche chaque phase (STAGE) sans rien modifier&#xa0;; le code de retour 1 signifie qu’une phase n’est pas terminée. plan affiche le prochain plan. apply exécute tous les plans restants, y compris les tests de fencing et le test de bascule, qui redémarrent des nœuds&#xa0;; avec --json, il n’exécute que le prochain. FILE contient un mot de passe, ou une ligne par nœud. --quorum-server ajoute [utilisateur@]hôte[:port] au profil. runbook affiche toutes les commandes en Markdown. export affiche un profil qui permet d’installer un autre cluster.</translation>
    </message>
    <message>
        <source>Enter the PDU and the outlet of %1.</source>
        <translation>Indiquez le PDU et la prise de %1.</translation>
    </message>
    <message>
        <source>%1 is not installed on %2.</source>
        <translation>%1 n’est pas installé sur %2.</translation>
    </message>
    <message>
        <source>The PDU settings of %1 have changed since its test. Undo this stage, then apply it again.</source>
        <translation>Les paramètres du PDU de %1 ont changé depuis le test. Annulez cette phase, puis appliquez-la de nouveau.</translation>
    </message>
    <message>
        <source>%1 already has fencing levels or several fence devices. Add the PDU by hand.</source>
        <translation>%1 a déjà des niveaux de fencing ou plusieurs équipements. Ajoutez le PDU manuellement.</translation>
    </message>
    <message>
        <source>The same outlet is specified for both nodes.</source>
        <translation>La même prise est indiquée pour les deux nœuds.</translation>
    </message>
    <message>
        <source>The PDU password of %1 is required.</source>
        <translation>Le mot de passe du PDU de %1 est requis.</translation>
    </message>
    <message>
        <source>Test the outlet of %1</source>
        <translation>Tester la prise de %1</translation>
    </message>
    <message>
        <source>Check the cabling first. If outlet %1 does not supply %2, another device will lose power.</source>
        <translation>Vérifiez d’abord le câblage&#xa0;: si la prise %1 n’alimente pas %2, un autre équipement sera mis hors tension.</translation>
    </message>
    <message>
        <source>Remove the second fencing level</source>
        <translation>Retirer le second niveau de fencing</translation>
    </message>
    <message>
        <source>Second fencing level</source>
        <translation>Second niveau de fencing</translation>
    </message>
    <message>
        <source>Fences a node through a switched PDU when its BMC does not respond, as after a power supply failure.</source>
        <translation>Assure le fencing d’un nœud par un PDU commandé quand sa carte IPMI ne répond pas, par exemple après une panne d’alimentation.</translation>
    </message>
    <message>
        <source>PDU password</source>
        <translation>Mot de passe du PDU</translation>
    </message>
    <message>
        <source>PDU (user@address)</source>
        <translation>PDU (utilisateur@adresse)</translation>
    </message>
    <message>
        <source>“%1” must have the form user@address.</source>
        <translation>«&#xa0;%1&#xa0;» doit être de la forme utilisateur@adresse.</translation>
    </message>
    <message>
        <source>Outlet</source>
        <translation>Prise</translation>
    </message>
    <message>
        <source>“%1” must be the number or the name of one outlet.</source>
        <translation>«&#xa0;%1&#xa0;» doit être le numéro ou le nom d’une seule prise.</translation>
    </message>
    <message>
        <source>Fence agent</source>
        <translation>Agent de fencing</translation>
    </message>
    <message>
        <source>“%1” must be a fence agent, such as fence_apc.</source>
        <translation>«&#xa0;%1&#xa0;» doit être un agent de fencing, par exemple fence_apc.</translation>
    </message>
    <message>
        <source>Agent options</source>
        <translation>Options de l’agent</translation>
    </message>
    <message>
        <source>“%1” must be NAME=VALUE pairs, without a password, an address or an outlet.</source>
        <translation>«&#xa0;%1&#xa0;» doit contenir des paires NOM=VALEUR, sans mot de passe, ni adresse, ni prise.</translation>
    </message>
    <message>
        <source>Store the PDU password of %1 on %2</source>
        <translation>Enregistrer sur %2 le mot de passe du PDU de %1</translation>
    </message>
    <message>
        <source>The PDU does not report the outlet of %1 as on. Check the address, the user, the password and the outlet.</source>
        <translation>Le PDU n’indique pas que la prise de %1 est sous tension. Vérifiez l’adresse, l’utilisateur, le mot de passe et la prise.</translation>
    </message>
    <message>
        <source>Switch the outlet of %1 off and on</source>
        <translation>Couper puis rétablir la prise de %1</translation>
    </message>
    <message>
        <source>%1 kept running. The outlet is wrong, or the server has a second power supply.</source>
        <translation>%1 est resté en marche. Ce n’est pas la bonne prise, ou le serveur a une seconde alimentation.</translation>
    </message>
    <message>
        <source>Add the second fencing level for %1</source>
        <translation>Ajouter le second niveau de fencing de %1</translation>
    </message>
    <message>
        <source>Remove the second fencing level for %1</source>
        <translation>Retirer le second niveau de fencing de %1</translation>
    </message>
    <message>
        <source>Remove the fencing levels first.</source>
        <translation>Retirez d’abord les niveaux de fencing.</translation>
    </message>
    <message>
        <source>BMC netmask</source>
        <translation>Masque réseau IPMI</translation>
    </message>
    <message>
        <source>“%1” must be a netmask, such as 255.255.255.0.</source>
        <translation>«&#xa0;%1&#xa0;» doit être un masque réseau, par exemple 255.255.255.0.</translation>
    </message>
    <message>
        <source>Existing BMC address</source>
        <translation>Adresse IPMI actuelle</translation>
    </message>
    <message>
        <source>Keep the address</source>
        <translation>Conserver l’adresse</translation>
    </message>
    <message>
        <source>Replace the address</source>
        <translation>Remplacer l’adresse</translation>
    </message>
    <message>
        <source>Set the BMC address of %1</source>
        <translation>Définir l’adresse de la carte IPMI de %1</translation>
    </message>
    <message>
        <source>The BMC of %1 did not apply the new settings. Restart it with “ipmitool mc reset cold”.</source>
        <translation>La carte IPMI de %1 n’a pas appliqué les nouveaux réglages. Redémarrez-la avec «&#xa0;ipmitool mc reset cold&#xa0;».</translation>
    </message>
    <message>
        <source>Create the BMC user %1 on %2</source>
        <translation>Créer l’utilisateur IPMI %1 sur %2</translation>
    </message>
    <message>
        <source>Load the IPMI driver on %1</source>
        <translation>Charger le pilote IPMI sur %1</translation>
    </message>
    <message>
        <source>%1 cannot reach its own BMC. Configure the BMC by hand, and enter its GUID.</source>
        <translation>%1 n’a pas accès à sa propre carte IPMI. Configurez-la manuellement et saisissez son GUID.</translation>
    </message>
    <message>
        <source>The BMC of %1 already has the address %2, which its web interface also uses. Enter that address, or allow setup to replace it.</source>
        <translation>La carte IPMI de %1 a déjà l’adresse %2, qui sert aussi à son interface web. Saisissez cette adresse, ou autorisez son remplacement.</translation>
    </message>
    <message>
        <source>The address %1 is already in use. Give the BMC of %2 its own address.</source>
        <translation>L’adresse %1 est déjà utilisée. Attribuez une autre adresse à la carte IPMI de %2.</translation>
    </message>
    <message>
        <source>The BMC of %1 has no free user slot. Enter an existing user.</source>
        <translation>La carte IPMI de %1 a atteint son nombre maximal d’utilisateurs. Indiquez un utilisateur existant.</translation>
    </message>
    <message>
        <source>The password of the BMC&apos;s root user will be stored in cluster.conf. To avoid this, enter a new user name. Setup will create that user with power control privileges only.</source>
        <translation>Le mot de passe root de la carte IPMI sera enregistré dans cluster.conf. Saisissez plutôt un nouveau nom&#xa0;: l’assistant créera un utilisateur limité à la gestion de l’alimentation.</translation>
    </message>
    <message>
        <source>Mark this stage as started</source>
        <translation>Marquer cette phase comme démarrée</translation>
    </message>
    <message>
        <source>%1 belongs to the cluster “%2”, whose nodes are: %3. Setup does not change it. Correct the node names in the profile, or reinstall %1.</source>
        <translation>%1 appartient au cluster «&#xa0;%2&#xa0;» (nœuds&#xa0;: %3), que l’assistant ne modifie pas. Corrigez les noms des nœuds dans le profil, ou réinstallez %1.</translation>
    </message>
    <message>
        <source>Both nodes online</source>
        <translation>Deux nœuds en ligne</translation>
    </message>
    <message>
        <source>The cluster name “%1” is too long. cman allows 15 characters.</source>
        <translation>Le nom de cluster «&#xa0;%1&#xa0;» est trop long. cman accepte 15 caractères.</translation>
    </message>
    <message>
        <source>Joining the cluster would delete the configuration of these guests on %1: %2. Back them up and remove them first.</source>
        <translation>En rejoignant le cluster, %1 perdrait la configuration de ces VM&#xa0;: %2. Sauvegardez-les, puis supprimez-les.</translation>
    </message>
    <message>
        <source>The nodes have not formed a cluster. Check that multicast works on the network, and compare cluster.conf on both nodes.</source>
        <translation>Les nœuds ne forment pas un seul cluster. Vérifiez que le réseau laisse passer le multicast et comparez leurs cluster.conf.</translation>
    </message>
    <message>
        <source>Cluster services to start</source>
        <extracomment>Retired: shown only for stored data.</extracomment>
        <translation>Services à démarrer</translation>
    </message>
    <message>
        <source>Create the cluster on %1</source>
        <translation>Créer le cluster sur %1</translation>
    </message>
    <message>
        <source>cman did not start on %1. Check its syslog.</source>
        <translation>cman n’a pas démarré sur %1. Consultez son syslog.</translation>
    </message>
    <message>
        <source>Copy the public SSH key of %1 to %2</source>
        <translation>Copier la clé SSH publique de %1 sur %2</translation>
    </message>
    <message>
        <source>Add %1 to the cluster</source>
        <translation>Ajouter %1 au cluster</translation>
    </message>
    <message>
        <source>cman is stopped on both nodes, and the first to start would fence the other. Use the “Whole cluster” actions.</source>
        <translation>cman est arrêté sur les deux nœuds, et le premier à démarrer lancerait le fencing de l’autre. Utilisez les actions «&#xa0;Tout le cluster&#xa0;».</translation>
    </message>
    <message>
        <source>Create the cluster %1</source>
        <translation>Créer le cluster %1</translation>
    </message>
    <message>
        <source>The contents of /etc/pve on %1, including users, storage and root&apos;s authorized SSH keys, will be replaced with those of %2. This cannot be undone.</source>
        <translation>Le contenu de /etc/pve sur %1 (utilisateurs, stockages, clés SSH autorisées de root) sera remplacé par celui de %2. Cette opération est irréversible.</translation>
    </message>
    <message>
        <source>%1 has no quorum or does not see the other node. Check “pvecm status”.</source>
        <translation>%1 n’a pas le quorum ou ne voit pas l’autre nœud. Consultez «&#xa0;pvecm status&#xa0;».</translation>
    </message>
    <message>
        <source>Creates the Proxmox VE cluster on the first node, and adds the second.</source>
        <translation>Crée le cluster Proxmox VE sur le premier nœud et y ajoute le second.</translation>
    </message>
    <message>
        <source>If the replication link fails</source>
        <translation>En cas de coupure de la réplication</translation>
    </message>
    <message>
        <source>Fence one node (recommended)</source>
        <translation>Fencing d’un nœud (recommandé)</translation>
    </message>
    <message>
        <source>Keep writing on both nodes (split-brain risk)</source>
        <translation>Poursuivre les écritures des deux côtés (risque de split-brain)</translation>
    </message>
    <message>
        <source>%1 is not connected in dual-primary mode. Repair it on the Replication page.</source>
        <translation>%1 n’est pas connectée en mode double primaire. Réparez-la depuis la page Réplication.</translation>
    </message>
    <message>
        <source>r1 and r2, dual-primary</source>
        <translation>r1 et r2 en double primaire</translation>
    </message>
    <message>
        <source>DRBD requires the replication addresses. Enter them in the Network stage.</source>
        <translation>DRBD nécessite des adresses de réplication. Saisissez-les dans la phase Réseau.</translation>
    </message>
    <message>
        <source>The disks are too small for two partitions.</source>
        <translation>Les disques sont trop petits pour deux partitions.</translation>
    </message>
    <message>
        <source>/etc/lvm/lvm.conf on %1 has no devices section. Restore the file.</source>
        <translation>/etc/lvm/lvm.conf n’a pas de section devices sur %1. Restaurez ce fichier.</translation>
    </message>
    <message>
        <source>If the replication link fails, one node is fenced. If the lost node cannot be fenced, I/O stays frozen on the other until you run “drbdadm resume-io all”.</source>
        <translation>Une coupure du lien de réplication entraîne le fencing d’un nœud. Si ce fencing échoue, les E/S restent suspendues sur l’autre nœud jusqu’à l’exécution de «&#xa0;drbdadm resume-io all&#xa0;».</translation>
    </message>
    <message>
        <source>If the replication link fails, both nodes keep writing. The result is a split brain, and a failover or migration then starts guests on old data.</source>
        <translation>Si le lien de réplication est coupé, les deux nœuds continuent d’écrire, ce qui provoque un split-brain. Une bascule ou une migration démarre alors les VM sur des données périmées.</translation>
    </message>
    <message>
        <source>Existing DRBD resources</source>
        <translation>Ressources DRBD existantes</translation>
    </message>
    <message>
        <source>No disk entered</source>
        <translation>Aucun disque indiqué</translation>
    </message>
    <message>
        <source>A storage named drbd1 or drbd2 already exists. Remove it first.</source>
        <translation>Un stockage nommé drbd1 ou drbd2 existe déjà. Supprimez-le d’abord.</translation>
    </message>
    <message>
        <source>Storage setup incomplete</source>
        <translation>Stockage à finaliser</translation>
    </message>
    <message>
        <source>Storage not created</source>
        <translation>Stockage à créer</translation>
    </message>
    <message>
        <source>The partition %1 did not appear on %2.</source>
        <translation>La partition %1 n’est pas apparue sur %2.</translation>
    </message>
    <message>
        <source>Partition %1 on %2</source>
        <translation>Partitionner %1 sur %2</translation>
    </message>
    <message>
        <source>Enable DRBD on %1</source>
        <translation>Activer DRBD sur %1</translation>
    </message>
    <message>
        <source>Set “usage-count no” in the global section of DRBD on %1.</source>
        <translation>Indiquez «&#xa0;usage-count no&#xa0;» dans la section global de DRBD sur %1.</translation>
    </message>
    <message>
        <source>LVM on %1 must access %2 only through DRBD. Check the filter in /etc/lvm/lvm.conf.</source>
        <translation>Sur %1, LVM doit voir %2 uniquement via DRBD. Vérifiez le filtre de /etc/lvm/lvm.conf.</translation>
    </message>
    <message>
        <source>Make %1 Primary on both nodes</source>
        <translation>Passer %1 en Primary sur les deux nœuds</translation>
    </message>
    <message>
        <source>%1 is not Primary on both nodes.</source>
        <translation>%1 n’est pas Primary sur les deux nœuds.</translation>
    </message>
    <message>
        <source>Create the volume group %1</source>
        <translation>Créer le groupe de volumes %1</translation>
    </message>
    <message>
        <source>Add the shared storage %1</source>
        <translation>Ajouter le stockage partagé %1</translation>
    </message>
    <message>
        <source>%1 does not list the storage %2.</source>
        <translation>Le stockage %2 n’apparaît pas sur %1.</translation>
    </message>
    <message>
        <source>Create the replicated storage</source>
        <translation>Créer le stockage répliqué</translation>
    </message>
    <message>
        <source>Splits an unused disk of each node into two DRBD resources, one for the guests of each node, and shares them as LVM storage.</source>
        <translation>Partitionne un disque inutilisé de chaque nœud en deux ressources DRBD (une par nœud pour ses VM) et les déclare comme stockage LVM partagé.</translation>
    </message>
    <message>
        <source>A node is outside the fence domain, or will not join it at boot. Set FENCE_JOIN=&quot;yes&quot; in /etc/default/redhat-cluster-pve, and run “fence_tool join”.</source>
        <translation>Un nœud est hors du domaine de fencing ou ne le rejoindra pas au démarrage. Indiquez FENCE_JOIN=&quot;yes&quot; dans /etc/default/redhat-cluster-pve et lancez «&#xa0;fence_tool join&#xa0;».</translation>
    </message>
    <message>
        <source>The BMC address of %1 differs from the one in cluster.conf. Correct it here or on the Configuration page.</source>
        <translation>L’adresse de la carte IPMI de %1 diffère de celle de cluster.conf. Corrigez-la ici ou sur la page Configuration.</translation>
    </message>
    <message>
        <source>Fence domain not joined</source>
        <translation>Domaine de fencing à rejoindre</translation>
    </message>
    <message>
        <source>IPMI driver not loaded</source>
        <translation>Pilote IPMI à charger</translation>
    </message>
    <message>
        <source>Join the fence domain on both nodes</source>
        <translation>Rejoindre le domaine de fencing sur les deux nœuds</translation>
    </message>
    <message>
        <source>The BMC password of %1 is required: up to 20 letters, digits or characters from %2</source>
        <translation>Le mot de passe IPMI de %1 est requis&#xa0;: au plus 20 lettres, chiffres ou caractères parmi %2</translation>
    </message>
    <message>
        <source>Record the test result</source>
        <translation>Consigner le résultat du test</translation>
    </message>
    <message>
        <source>Load the IPMI driver</source>
        <translation>Charger le pilote IPMI</translation>
    </message>
    <message>
        <source>%1 is still in the fence domain.</source>
        <translation>%1 est toujours dans le domaine de fencing.</translation>
    </message>
    <message>
        <source>Clear the test results</source>
        <translation>Effacer les résultats des tests</translation>
    </message>
    <message>
        <source>The fence domain of %1 does not have both nodes. Check “fence_tool ls”.</source>
        <translation>Le domaine de fencing de %1 ne contient pas les deux nœuds. Consultez «&#xa0;fence_tool ls&#xa0;».</translation>
    </message>
    <message>
        <source>Requires the Fencing stage</source>
        <translation>Prérequis&#xa0;: phase Fencing</translation>
    </message>
    <message>
        <source>Export the quorum disk from %1</source>
        <translation>Exporter le disque de quorum depuis %1</translation>
    </message>
    <message>
        <source>%1 does not export the quorum disk. Check “tgt-admin -s”.</source>
        <translation>%1 n’exporte pas le disque de quorum. Consultez «&#xa0;tgt-admin -s&#xa0;».</translation>
    </message>
    <message>
        <source>Connect %1 to the quorum disk</source>
        <translation>Connecter %1 au disque de quorum</translation>
    </message>
    <message>
        <source>%1 does not see the quorum disk. Check that it can reach TCP port 3260 on %2.</source>
        <translation>%1 ne voit pas le disque de quorum. Vérifiez son accès au port TCP 3260 de %2.</translation>
    </message>
    <message>
        <source>On %1, the label %2 is missing or also on another disk. Check “mkqdisk -L”.</source>
        <translation>Sur %1, le label %2 est absent ou figure aussi sur un autre disque. Consultez «&#xa0;mkqdisk -L&#xa0;».</translation>
    </message>
    <message>
        <source>Label the quorum disk</source>
        <translation>Initialiser le disque de quorum</translation>
    </message>
    <message>
        <source>Existing network</source>
        <translation>Réseau existant</translation>
    </message>
    <message>
        <source>/etc/network/interfaces on %1 is unreadable or already uses %2. Choose another interface, or configure it by hand.</source>
        <translation>Sur %1, /etc/network/interfaces est illisible ou utilise déjà %2. Choisissez une autre interface, ou configurez-la manuellement.</translation>
    </message>
    <message>
        <source>Checks the cluster link and configures the link for DRBD, usually a direct cable.</source>
        <translation>Vérifie le lien du cluster et configure celui de DRBD, en général un câble direct.</translation>
    </message>
    <message>
        <source>The host name of %1 is “%2”. cman and DRBD require the same name. Rename the node in the profile.</source>
        <translation>Le nom d’hôte de %1 est «&#xa0;%2&#xa0;». cman et DRBD exigent qu’il soit identique au nom du nœud. Renommez le nœud dans le profil.</translation>
    </message>
    <message>
        <source>The name of %1 resolves to “%2” instead of its cluster address %3. cman uses the resolved address, so correct /etc/hosts.</source>
        <translation>Le nom de %1 est résolu en «&#xa0;%2&#xa0;» au lieu de son adresse de cluster %3. cman utilise l’adresse résolue&#xa0;: corrigez /etc/hosts.</translation>
    </message>
    <message>
        <source>Checks the host names and clocks of both nodes, and installs the tools for IPMI, iSCSI and DRBD.</source>
        <translation>Vérifie les noms d’hôte et les horloges des deux nœuds, et installe les outils IPMI, iSCSI et DRBD.</translation>
    </message>
    <message>
        <source>Quorum disk vote after a network split</source>
        <translation>Vote du disque de quorum en cas de partition</translation>
    </message>
    <message>
        <source>One node only (recommended)</source>
        <translation>Un seul nœud (recommandé)</translation>
    </message>
    <message>
        <source>Both nodes (risk of a fence race)</source>
        <translation>Les deux nœuds (risque de fencing mutuel)</translation>
    </message>
    <message>
        <source>The iSCSI target requires IPv4 addresses. Enter one instead of %1.</source>
        <translation>La cible iSCSI exige des adresses IPv4. Saisissez-en une à la place de %1.</translation>
    </message>
    <message>
        <source>Quorum disk online</source>
        <translation>Disque de quorum en ligne</translation>
    </message>
    <message>
        <source>The quorum disk is offline on at least one node. Check the quorum server, the iSCSI sessions and qdiskd.</source>
        <translation>Le disque de quorum est hors ligne sur au moins un nœud. Vérifiez le serveur de quorum, les sessions iSCSI et qdiskd.</translation>
    </message>
    <message>
        <source>If the cluster link fails and both nodes can still access the disk, both keep quorum and try to fence each other. To prevent this, give the vote to one node only.</source>
        <translation>Si les nœuds perdent le contact mais accèdent tous deux au disque, chacun garde le quorum et lance le fencing de l’autre. Attribuez le vote à un seul nœud pour l’éviter.</translation>
    </message>
    <message>
        <source>Quorum disk not started</source>
        <translation>Disque de quorum à démarrer</translation>
    </message>
    <message>
        <source>%1 does not get the vote of the quorum disk. Check /var/log/cluster/qdiskd.log.</source>
        <translation>%1 ne reçoit pas le vote du disque de quorum. Consultez /var/log/cluster/qdiskd.log.</translation>
    </message>
    <message>
        <source>Start qdiskd on both nodes</source>
        <translation>Démarrer qdiskd sur les deux nœuds</translation>
    </message>
    <message>
        <source>Restart cman on %1</source>
        <translation>Redémarrer cman sur %1</translation>
    </message>
    <message>
        <source>cman must restart on each node, which would stop these HA guests: %1. Disable their HA services first.</source>
        <translation>cman doit redémarrer sur chaque nœud, ce qui arrêterait ces VM en HA&#xa0;: %1. Désactivez d’abord leurs services HA.</translation>
    </message>
    <message>
        <source>A third machine exports a small iSCSI disk, which acts as the tie-breaker after a network split.</source>
        <translation>Une troisième machine exporte un petit disque iSCSI, dont le vote départage les nœuds lorsqu’ils perdent le contact.</translation>
    </message>
    <message>
        <source>Migrate guest %1 to %2</source>
        <translation>Migrer la VM %1 vers %2</translation>
    </message>
    <message>
        <source>Unplugging the power cord is not tested, because failover would fail. The BMC also loses power, so fencing fails and no guest restarts until you acknowledge the fencing manually. A second power supply or a switched PDU solves this problem.</source>
        <translation>Le débranchement du câble d’alimentation n’est pas testé, car la bascule échouerait. La carte IPMI s’éteint avec le nœud&#xa0;: le fencing échoue et aucune VM ne redémarre avant son acquittement manuel. Une seconde alimentation ou un PDU commandé résout ce problème.</translation>
    </message>
    <message>
        <source>Both failover tests passed</source>
        <translation>Deux tests de bascule réussis</translation>
    </message>
    <message>
        <source>Power loss not tested</source>
        <translation>Coupure électrique à tester</translation>
    </message>
    <message>
        <source>Network loss not tested</source>
        <translation>Perte du réseau à tester</translation>
    </message>
    <message>
        <source>Moves the running guest to the other node and back.</source>
        <translation>Migre la VM à chaud vers l’autre nœud, puis en sens inverse.</translation>
    </message>
    <message>
        <source>Disconnects the network of the guest&apos;s node, then powers off its new node through the BMC, and measures each failover.</source>
        <translation>Coupe le réseau du nœud qui héberge la VM, puis éteint via IPMI le nœud qui l’a reprise, et mesure chaque bascule.</translation>
    </message>
    <message>
        <source>Guest %1 already exists. Enter a free ID.</source>
        <translation>La VM %1 existe déjà. Saisissez un ID libre.</translation>
    </message>
    <message>
        <source>%1 has no bridge named %2.</source>
        <translation>%1 n’a pas de bridge nommé %2.</translation>
    </message>
    <message>
        <source>Without an image, the guest starts with an empty disk. That is enough for the tests.</source>
        <translation>Sans image, la VM démarre avec un disque vide. Cela suffit pour les tests.</translation>
    </message>
    <message>
        <source>%1 cannot read %2. Copy the file there first.</source>
        <translation>%1 ne peut pas lire %2. Copiez-y d’abord le fichier.</translation>
    </message>
    <message>
        <source>No guest ID entered</source>
        <translation>Aucun ID de VM indiqué</translation>
    </message>
    <message>
        <source>Guest %1 is not running.</source>
        <translation>La VM %1 n’est pas démarrée.</translation>
    </message>
    <message>
        <source>Guest %1 under HA</source>
        <translation>VM %1 en HA</translation>
    </message>
    <message>
        <source>rgmanager not started</source>
        <translation>rgmanager à démarrer</translation>
    </message>
    <message>
        <source>Requires storage drbd1</source>
        <translation>Prérequis&#xa0;: stockage drbd1</translation>
    </message>
    <message>
        <source>Guest %1 has a CD image, which prevents migration. Install its system from the console, then remove the image with “qm set %1 --ide2 none,media=cdrom”.</source>
        <translation>Une image ISO est attachée à la VM %1, ce qui empêche sa migration. Installez le système depuis la console, puis retirez l’image avec «&#xa0;qm set %1 --ide2 none,media=cdrom&#xa0;».</translation>
    </message>
    <message>
        <source>Guest not under HA</source>
        <translation>VM à mettre en HA</translation>
    </message>
    <message>
        <source>Create guest %1 on %2</source>
        <translation>Créer la VM %1 sur %2</translation>
    </message>
    <message>
        <source>Guest %1 has no disk on drbd1.</source>
        <translation>La VM %1 n’a pas de disque sur drbd1.</translation>
    </message>
    <message>
        <source>The guest&apos;s disk differs from %1.</source>
        <translation>Le disque de la VM diffère de %1.</translation>
    </message>
    <message>
        <source>Copy %1 to the guest&apos;s disk</source>
        <translation>Copier %1 sur le disque de la VM</translation>
    </message>
    <message>
        <source>Start guest %1</source>
        <translation>Démarrer la VM %1</translation>
    </message>
    <message>
        <source>Mark the guest as created</source>
        <translation>Marquer la VM comme créée</translation>
    </message>
    <message>
        <source>Wait until rgmanager runs guest %1</source>
        <translation>Attendre que rgmanager démarre la VM %1</translation>
    </message>
    <message>
        <source>rgmanager may restart guest %1 when it takes over.</source>
        <translation>rgmanager peut redémarrer la VM %1 en la prenant en charge.</translation>
    </message>
    <message>
        <source>Creates a VM on the replicated storage and adds it to HA, so that rgmanager restarts it if its node fails.</source>
        <translation>Crée une VM sur le stockage répliqué et la met en HA&#xa0;: rgmanager la redémarre si son nœud tombe en panne.</translation>
    </message>
    <message>
        <source>On the training cluster, setup requires simulated machines only, in a folder whose path has no spaces or special characters.</source>
        <translation>Sur le cluster d’entraînement, l’installation n’accepte que des machines simulées, dans un dossier dont le chemin ne contient ni espace ni caractère spécial.</translation>
    </message>
    <message>
        <source>%1 on %2 will be overwritten (serial number %3).</source>
        <translation>%1 sur %2 va être écrasé (numéro de série %3).</translation>
    </message>
    <message>
        <source>corosync on %1 did not load the new file. Check “journalctl -u corosync -u pve-cluster” there.</source>
        <translation>corosync n’a pas chargé le nouveau fichier sur %1. Consultez «&#xa0;journalctl -u corosync -u pve-cluster&#xa0;» sur ce nœud.</translation>
    </message>
    <message>
        <source>Wait until both nodes have loaded the file</source>
        <translation>Attendre que les deux nœuds aient chargé le fichier</translation>
    </message>
    <message>
        <source>%1 (%2) is on a storage that is not enabled on %3. Move it to the ZFS storage.</source>
        <translation>%1 (%2) se trouve sur un stockage qui n’est pas activé sur %3. Déplacez-le vers le stockage ZFS.</translation>
    </message>
    <message>
        <source>The CD image in %1 (%2) is not replicated. Finish installing the guest, then eject the image.</source>
        <translation>L’image ISO attachée à %1 (%2) n’est pas répliquée. Terminez l’installation de la VM, puis éjectez l’image.</translation>
    </message>
    <message>
        <source>%1 (%2) has replicate=0, so the guest could not start on %3. Enable replication for this disk.</source>
        <translation>%1 (%2) a l’option replicate=0&#xa0;: la VM ne pourrait pas démarrer sur %3. Activez la réplication de ce disque.</translation>
    </message>
    <message>
        <source>%1 (%2) cannot be replicated, because it is not a ZFS volume of this guest. Move it to the ZFS storage.</source>
        <translation>%1 (%2) ne peut pas être répliqué, car ce n’est pas un volume ZFS de cette VM. Déplacez-le vers le stockage ZFS.</translation>
    </message>
    <message>
        <source>%1 has no bridge %2. Create it there, or choose another bridge for the guest.</source>
        <translation>Le bridge %2 n’existe pas sur %1. Créez-le, ou choisissez un autre bridge pour la VM.</translation>
    </message>
    <message>
        <source>The guest uses host devices (%1). It can only start on %2 if the same devices exist there.</source>
        <translation>La VM utilise des périphériques de l’hôte (%1). Elle ne peut démarrer sur %2 que si les mêmes périphériques y sont présents.</translation>
    </message>
    <message>
        <source>The guest needs %1 of memory, and %2 has %3 available.</source>
        <translation>La VM nécessite %1 de mémoire, mais il ne reste que %3 sur %2.</translation>
    </message>
    <message>
        <source>The last replication failed: %1</source>
        <translation>La dernière réplication a échoué&#xa0;: %1</translation>
    </message>
    <message>
        <source>The first replication has not completed.</source>
        <translation>La première réplication n’est pas terminée.</translation>
    </message>
    <message>
        <source>Replication is overdue. The replica is from %1.</source>
        <translation>La réplication est en retard. Date du réplica&#xa0;: %1.</translation>
    </message>
    <message>
        <source>%1 has no replica of %2.</source>
        <translation>%1 n’a pas de réplica de %2.</translation>
    </message>
    <message>
        <source>No installation image is specified, so the VM will have no operating system.</source>
        <translation>Aucune image d’installation n’est indiquée&#xa0;: la VM n’aura pas de système d’exploitation.</translation>
    </message>
    <message>
        <source>%1 cannot read the image %2. Enter a path on that node, or a volume such as local:iso/debian.iso.</source>
        <translation>%1 ne peut pas lire l’image %2. Indiquez un chemin sur ce nœud, ou un volume tel que local:iso/debian.iso.</translation>
    </message>
    <message>
        <source>The image needs a disk of %1. Enter a larger disk size.</source>
        <translation>L’image nécessite un disque de %1. Indiquez une taille de disque supérieure.</translation>
    </message>
    <message>
        <source>Create VM %1 on %2</source>
        <translation>Créer la VM %1 sur %2</translation>
    </message>
    <message>
        <source>VM %1 has no disk on the storage %2.</source>
        <translation>La VM %1 n’a pas de disque sur le stockage %2.</translation>
    </message>
    <message>
        <source>Start VM %1</source>
        <translation>Démarrer la VM %1</translation>
    </message>
    <message>
        <source>Guest %1 is not running on %2.</source>
        <translation>La VM %1 n’est pas en cours d’exécution sur %2.</translation>
    </message>
    <message>
        <source>Proxmox VE does not accept the cluster name “%1”. Use at most 15 letters, digits and hyphens.</source>
        <translation>Proxmox VE n’accepte pas le nom de cluster «&#xa0;%1&#xa0;». Utilisez au plus 15 lettres, chiffres ou tirets.</translation>
    </message>
    <message>
        <source>The cluster on %1 has two links. Enter the replication address of each node.</source>
        <translation>Le cluster de %1 a deux liens. Indiquez l’adresse de réplication de chaque nœud.</translation>
    </message>
    <message>
        <source>%1 has guests (%2), and a node loses its guest configurations when it joins. Back them up and remove them first.</source>
        <translation>%1 héberge des VM/CT (%2), dont la configuration serait perdue à son entrée dans le cluster. Sauvegardez-les, puis supprimez-les.</translation>
    </message>
    <message>
        <source>%1 has a corosync key from an earlier cluster. Remove /etc/corosync/authkey there.</source>
        <translation>%1 possède la clé corosync d’un ancien cluster. Supprimez /etc/corosync/authkey sur ce nœud.</translation>
    </message>
    <message>
        <source>The cluster exists, but a node is offline. Check “systemctl status corosync pve-cluster” on both nodes.</source>
        <translation>Le cluster existe, mais un nœud est hors ligne. Consultez «&#xa0;systemctl status corosync pve-cluster&#xa0;» sur les deux nœuds.</translation>
    </message>
    <message>
        <source>Form a cluster of %1 and %2</source>
        <translation>Former un cluster avec %1 et %2</translation>
    </message>
    <message>
        <source>The storage configuration, users, firewall rules and root&apos;s authorized SSH keys on %1 will be replaced with those of %2. This can only be undone by reinstalling %1.</source>
        <translation>Les stockages, les utilisateurs, les règles de pare-feu et les clés SSH autorisées pour root de %1 seront remplacés par ceux de %2. Pour revenir en arrière, il faudra réinstaller %1.</translation>
    </message>
    <message>
        <source>Creates the cluster on one node and joins the other, which must have no guests. On an existing cluster, adds the second link.</source>
        <translation>Crée le cluster sur un nœud et y ajoute l’autre, qui ne doit héberger aucune VM. Ajoute le second lien à un cluster en service.</translation>
    </message>
    <message>
        <source>%1 was not written. Check the quorum.</source>
        <translation>%1 n’a pas été écrit. Vérifiez le quorum.</translation>
    </message>
    <message>
        <source>%1 was not removed. Check the quorum.</source>
        <translation>%1 n’a pas été supprimé. Vérifiez le quorum.</translation>
    </message>
    <message>
        <source>Remove the stored setup status from the cluster</source>
        <translation>Supprimer du cluster l’état enregistré de cette phase</translation>
    </message>
    <message>
        <source>The drill resets %1, which runs other guests: %2. Migrate them or shut them down first.</source>
        <translation>Le test réinitialise %1, qui héberge d’autres VM/CT&#xa0;: %2. Migrez-les ou arrêtez-les d’abord.</translation>
    </message>
    <message>
        <source>Measured: %1</source>
        <translation>Date de la mesure&#xa0;: %1</translation>
    </message>
    <message>
        <source>Failover in %1 s</source>
        <translation>Bascule en %1 s</translation>
    </message>
    <message>
        <source>HA does not report guest %1 as started.</source>
        <translation>La HA n’indique pas que la VM %1 est démarrée.</translation>
    </message>
    <message>
        <source>Reset %1 and measure the failover</source>
        <translation>Réinitialiser %1 et mesurer la bascule</translation>
    </message>
    <message>
        <source>%1 will be reset without a clean shutdown. Guest %2 will lose any data that has not been replicated.</source>
        <translation>%1 sera réinitialisé sans arrêt propre. La VM %2 perdra les données qui n’ont pas encore été répliquées.</translation>
    </message>
    <message>
        <source>Resets the node that runs the guest, and measures the time until HA has started the guest on the other node.</source>
        <translation>Réinitialise le nœud qui héberge la VM, puis mesure le délai de redémarrage de la VM par la HA sur l’autre nœud.</translation>
    </message>
    <message>
        <source>Reset %1 without a shutdown</source>
        <translation>Redémarrer %1 sans arrêt propre</translation>
    </message>
    <message>
        <source>HA did not start guest %1 on %2. Check “ha-manager status” and “journalctl -u pve-ha-crm -u pve-ha-lrm” there.</source>
        <translation>La HA n’a pas démarré la VM %1 sur %2. Consultez «&#xa0;ha-manager status&#xa0;» et «&#xa0;journalctl -u pve-ha-crm -u pve-ha-lrm&#xa0;» sur ce nœud.</translation>
    </message>
    <message>
        <source>Wait until guest %1 runs on %2</source>
        <translation>Attendre le démarrage de la VM %1 sur %2</translation>
    </message>
    <message>
        <source>%1 did not respond after the reset. Check its console.</source>
        <translation>%1 ne répond toujours pas après sa réinitialisation. Consultez sa console.</translation>
    </message>
    <message>
        <source>%1 has not rejoined the cluster. Check “systemctl status corosync corosync-qdevice” there.</source>
        <translation>%1 n’a pas réintégré le cluster. Consultez «&#xa0;systemctl status corosync corosync-qdevice&#xa0;» sur ce nœud.</translation>
    </message>
    <message>
        <source>Wait for %1 to boot, then rejoin it to the cluster</source>
        <translation>Attendre le démarrage de %1 et le réintégrer</translation>
    </message>
    <message>
        <source>A command is still running</source>
        <translation>Commande encore en cours</translation>
    </message>
    <message>
        <source>This stage requires Proxmox VE %1 or later, and %2 has version “%3”. Upgrade the node first.</source>
        <translation>Cette phase nécessite Proxmox VE %1 ou ultérieur, mais %2 est en version «&#xa0;%3&#xa0;». Mettez d’abord ce nœud à niveau.</translation>
    </message>
    <message>
        <source>Guest %1 exists and is named “%2”, not “%3”. Correct the ID or the name.</source>
        <translation>La VM %1 existe et s’appelle «&#xa0;%2&#xa0;», et non «&#xa0;%3&#xa0;». Corrigez l’identifiant ou le nom.</translation>
    </message>
    <message>
        <source>pvescheduler, which runs the replication jobs, is stopped on %1. Start it with systemctl.</source>
        <translation>pvescheduler, qui exécute les tâches de réplication, est arrêté sur %1. Démarrez-le avec systemctl.</translation>
    </message>
    <message>
        <source>The replication job %1 is being deleted. Check again in a minute.</source>
        <translation>La tâche de réplication %1 est en cours de suppression. Vérifiez à nouveau dans une minute.</translation>
    </message>
    <message>
        <source>The replication job %1 is disabled. Run “pvesr enable %1”.</source>
        <translation>La tâche de réplication %1 est désactivée. Exécutez «&#xa0;pvesr enable %1&#xa0;».</translation>
    </message>
    <message>
        <source>HA requires the vote of a quorum server. With two votes, the failure of one node makes the watchdog reset the other.</source>
        <translation>La HA nécessite le vote d’un serveur de quorum. Avec deux votes seulement, la panne d’un nœud entraîne le redémarrage de l’autre par son watchdog.</translation>
    </message>
    <message>
        <source>Replicate guest %1 to %2</source>
        <translation>Répliquer la VM %1 vers %2</translation>
    </message>
    <message>
        <source>A failover loses the changes since the last replication: about %1 at most.</source>
        <translation>En cas de bascule, les modifications postérieures à la dernière réplication sont perdues (environ %1 au maximum).</translation>
    </message>
    <message>
        <source>Setup did not put guest %1 under HA, and HA needs its replica. Remove the guest from HA first.</source>
        <translation>La VM %1 n’a pas été mise en HA par l’assistant, et la HA a besoin de son réplica. Retirez d’abord la VM de la HA.</translation>
    </message>
    <message>
        <source>The guest and its original disks are kept.</source>
        <translation>La VM et ses disques d’origine sont conservés.</translation>
    </message>
    <message>
        <source>Replicates a guest to the other node, then puts it under HA. Enter the ID of an existing guest, or a free ID to create a VM.</source>
        <translation>Réplique une VM ou un conteneur vers l’autre nœud, puis l’ajoute à la HA. Indiquez un identifiant existant, ou un identifiant libre pour créer une VM.</translation>
    </message>
    <message>
        <source>%1 has no quorum. Check “journalctl -u corosync -u pve-cluster” there.</source>
        <translation>%1 n’a pas le quorum. Consultez «&#xa0;journalctl -u corosync -u pve-cluster&#xa0;» sur ce nœud.</translation>
    </message>
    <message>
        <source>Restore quorum on %1 before joining</source>
        <translation>Rétablir le quorum sur %1 pour ajouter le nœud</translation>
    </message>
    <message>
        <source>%1 cannot log in to %2 as root. Proxmox VE requires SSH between the nodes, on port 22.</source>
        <translation>%1 ne peut pas se connecter en root à %2. Proxmox VE nécessite SSH entre les nœuds, sur le port 22.</translation>
    </message>
    <message>
        <source>Join %1 to the cluster</source>
        <translation>Ajouter %1 au cluster</translation>
    </message>
    <message>
        <source>Migrates the guest to the other node and back. A VM keeps running; a container is restarted.</source>
        <translation>Migre la VM vers l’autre nœud, puis en sens inverse. Une VM reste en service&#xa0;; un conteneur est redémarré.</translation>
    </message>
    <message>
        <source>The quorum server is guest %1 of this cluster, so it would fail together with a node. Use a third machine.</source>
        <translation>Le serveur de quorum est la VM %1 de ce cluster&#xa0;: il tomberait en même temps qu’un nœud. Utilisez une troisième machine.</translation>
    </message>
    <message>
        <source>A quorum server provides a third vote, so that the cluster keeps quorum when a node fails. HA requires this vote. Guests keep running while the server is added.</source>
        <translation>Un serveur de quorum fournit un troisième vote, pour que le cluster garde le quorum en cas de panne d’un nœud. La HA nécessite ce vote. Les VM restent en service pendant l’ajout.</translation>
    </message>
    <message>
        <source>This node is named “%2” in Proxmox VE, but %1 in the profile. Rename the node in the profile.</source>
        <translation>Ce nœud s’appelle «&#xa0;%2&#xa0;» dans Proxmox VE, mais %1 dans le profil. Renommez-le dans le profil.</translation>
    </message>
    <message>
        <source>The name %1 resolves to “%2”, which is not an address of its network interfaces. Correct /etc/hosts on %1.</source>
        <translation>Le nom %1 est résolu en «&#xa0;%2&#xa0;», qui n’est l’adresse d’aucune de ses interfaces réseau. Corrigez /etc/hosts sur %1.</translation>
    </message>
    <message>
        <source>/etc/pve is not mounted on %1. Check “systemctl status pve-cluster” there.</source>
        <translation>/etc/pve n’est pas monté sur %1. Consultez «&#xa0;systemctl status pve-cluster&#xa0;» sur ce nœud.</translation>
    </message>
    <message>
        <source>The nodes run different releases of Proxmox VE: %1 and %2. Upgrade the older one.</source>
        <translation>Les nœuds n’ont pas la même version de Proxmox VE&#xa0;: %1 et %2. Mettez à niveau le plus ancien.</translation>
    </message>
    <message>
        <source>Checks the host names, clocks and Proxmox VE releases of both nodes.</source>
        <translation>Vérifie les noms d’hôte, les horloges et les versions de Proxmox VE des deux nœuds.</translation>
    </message>
    <message>
        <source>ZFS pool</source>
        <translation>Pool ZFS</translation>
    </message>
    <message>
        <source>“%1” is not a valid name for a ZFS pool.</source>
        <translation>«&#xa0;%1&#xa0;» n’est pas un nom de pool ZFS valide.</translation>
    </message>
    <message>
        <source>Replication interval (min)</source>
        <translation>Intervalle de réplication (min)</translation>
    </message>
    <message>
        <source>“%1” must be a number of minutes from 1 to 30.</source>
        <translation>«&#xa0;%1&#xa0;» doit être un nombre de minutes compris entre 1 et 30.</translation>
    </message>
    <message>
        <source>Replicating</source>
        <translation>Réplication en cours</translation>
    </message>
    <message>
        <source>Waiting for the replication scheduler</source>
        <translation>En attente du planificateur de réplication</translation>
    </message>
    <message>
        <source>The replication has not finished yet.</source>
        <translation>La réplication n’est pas encore terminée.</translation>
    </message>
    <message>
        <source>Create the replication job %1</source>
        <translation>Créer la tâche de réplication %1</translation>
    </message>
    <message>
        <source>The replication job %1 does not exist.</source>
        <translation>La tâche de réplication %1 n’existe pas.</translation>
    </message>
    <message>
        <source>Replicate guest %1 now</source>
        <translation>Répliquer la VM %1 maintenant</translation>
    </message>
    <message>
        <source>Delete the replication job %1 and its replica</source>
        <translation>Supprimer la tâche de réplication %1 et son réplica</translation>
    </message>
    <message>
        <source>The replication job %1 still exists.</source>
        <translation>La tâche de réplication %1 existe toujours.</translation>
    </message>
    <message>
        <source>HA cannot fence or recover %1, because these services are not running: %2. Start them with systemctl.</source>
        <translation>La HA ne peut ni effectuer le fencing de %1 ni reprendre ses VM, car ces services sont arrêtés&#xa0;: %2. Démarrez-les avec systemctl.</translation>
    </message>
    <message>
        <source>The watchdog on %1 is configured not to reset the node. Remove soft_noboot from /etc/modprobe.d, and reboot the node.</source>
        <translation>Le watchdog de %1 ne peut pas réinitialiser le nœud. Retirez soft_noboot de /etc/modprobe.d, puis redémarrez le nœud.</translation>
    </message>
    <message>
        <source>Watchdog on both nodes</source>
        <translation>Watchdog sur les deux nœuds</translation>
    </message>
    <message>
        <source>Checks the watchdog, which resets a node that runs HA guests when it loses quorum. No BMC is needed.</source>
        <translation>Vérifie le watchdog, qui redémarre un nœud hébergeant des VM en HA lorsqu’il perd le quorum. Aucune carte IPMI n’est nécessaire.</translation>
    </message>
    <message>
        <source>The pool %1 on %2 is %3. Check “zpool status” there.</source>
        <translation>Le pool %1 de %2 est à l’état %3. Consultez «&#xa0;zpool status&#xa0;» sur ce nœud.</translation>
    </message>
    <message>
        <source>ZFS does not respond on %1. Check “zpool list” there.</source>
        <translation>ZFS ne répond pas sur %1. Essayez «&#xa0;zpool list&#xa0;» sur ce nœud.</translation>
    </message>
    <message>
        <source>The storage %1 uses this pool, but is not enabled for disk images on %2. Edit it under Datacenter &gt; Storage.</source>
        <translation>Le stockage %1 utilise ce pool, mais n’accepte pas d’images disque sur %2. Modifiez-le dans Centre de données &gt; Stockage.</translation>
    </message>
    <message>
        <source>The storage %1 uses the dataset %2, which %3 does not have. Create it there with “zfs create”.</source>
        <translation>Le stockage %1 utilise le dataset %2, qui n’existe pas sur %3. Créez-le avec «&#xa0;zfs create&#xa0;».</translation>
    </message>
    <message>
        <source>Another storage is named %1. Choose another pool name.</source>
        <translation>Un autre stockage s’appelle déjà %1. Choisissez un autre nom de pool.</translation>
    </message>
    <message>
        <source>Enter a name for the ZFS pool.</source>
        <translation>Indiquez le nom du pool ZFS.</translation>
    </message>
    <message>
        <source>No pool entered</source>
        <translation>Aucun pool indiqué</translation>
    </message>
    <message>
        <source>ZFS storage %1</source>
        <translation>Stockage ZFS %1</translation>
    </message>
    <message>
        <source>Create the pool %1 on %2</source>
        <translation>Créer le pool %1 sur %2</translation>
    </message>
    <message>
        <source>%2 has no online pool named %1.</source>
        <translation>%2 n’a pas de pool en ligne nommé %1.</translation>
    </message>
    <message>
        <source>The storage %1 is not active on %2. Check “pvesm status” there.</source>
        <translation>Le stockage %1 n’est pas actif sur %2. Consultez «&#xa0;pvesm status&#xa0;» sur ce nœud.</translation>
    </message>
    <message>
        <source>Add the storage %1</source>
        <translation>Ajouter le stockage %1</translation>
    </message>
    <message>
        <source>Set up the ZFS storage on %1</source>
        <translation>Configurer le stockage ZFS sur %1</translation>
    </message>
    <message>
        <source>Remove the storage %1</source>
        <translation>Supprimer le stockage %1</translation>
    </message>
    <message>
        <source>Guests have disks on this storage. Move or remove them first.</source>
        <translation>Des VM ont des disques sur ce stockage. Déplacez-les ou supprimez-les d’abord.</translation>
    </message>
    <message>
        <source>The pools and their data are kept. Setup never destroys a pool.</source>
        <translation>Les pools et leurs données sont conservés. L’assistant ne détruit jamais un pool.</translation>
    </message>
    <message>
        <source>The storage %1 still exists.</source>
        <translation>Le stockage %1 existe toujours.</translation>
    </message>
    <message>
        <source>Replication requires a ZFS pool of the same name on both nodes. Enter an existing pool, or a new name and an unused disk.</source>
        <translation>La réplication nécessite un pool ZFS de même nom sur les deux nœuds. Indiquez un pool existant, ou un nouveau nom et un disque inutilisé.</translation>
    </message>
    <message>
        <source>%1 has guests under HA. It loses quorum during the join, so its watchdog could reset it. Remove the guests from HA first.</source>
        <translation>%1 héberge des VM en HA. Il perd le quorum pendant l’ajout du nœud, et son watchdog pourrait le redémarrer. Retirez d’abord les VM de la HA.</translation>
    </message>
    <message>
        <source>%1 Last output: %2</source>
        <translation>%1 Dernier message&#xa0;: %2</translation>
    </message>
    <message>
        <source>A command from an earlier setup run is still running on %1. To view its output, run “journalctl -fu binome-setup” on that node.</source>
        <translation>Une commande d’une installation précédente est encore en cours sur %1. Pour voir sa sortie, lancez «&#xa0;journalctl -fu binome-setup&#xa0;» sur ce nœud.</translation>
    </message>
    <message>
        <source>%1 has not joined the cluster.</source>
        <translation>%1 n’a pas rejoint le cluster.</translation>
    </message>
    <message>
        <source>DRBD suspends writes to %1 until one node has fenced the other; the guests of the fenced node are interrupted</source>
        <translation>DRBD suspend les écritures sur %1 jusqu’au fencing d’un des nœuds, dont les VM sont interrompues</translation>
    </message>
    <message>
        <source>Stop Pacemaker on %1</source>
        <translation>Arrêter Pacemaker sur %1</translation>
    </message>
    <message>
        <source>Pacemaker is still running on %1.</source>
        <translation>Pacemaker est toujours actif sur %1.</translation>
    </message>
    <message>
        <source>HA guests on this node are stopped and /etc/pve is read-only</source>
        <translation>les VM en HA de ce nœud sont arrêtées et /etc/pve est en lecture seule</translation>
    </message>
    <message>
        <source>unexpected content after the end of “&lt;%1&gt;”</source>
        <translation>contenu inattendu après la fin de «&#xa0;&lt;%1&gt;&#xa0;»</translation>
    </message>
    <message>
        <source>the XML is not well-formed</source>
        <translation>le document XML est mal formé</translation>
    </message>
    <message>
        <source>no node would ever get the quorum disk&apos;s vote</source>
        <translation>aucun nœud n’obtiendrait le vote du disque de quorum</translation>
    </message>
    <message>
        <source>quorum_dev_poll (%1 ms) should equal the token timeout (%2 ms)</source>
        <translation>quorum_dev_poll (%1 ms) devrait être égal au délai du token (%2 ms)</translation>
    </message>
    <message>
        <source>the &lt;rm&gt; section is missing: rgmanager does not start, and no guest is highly available</source>
        <translation>la section &lt;rm&gt; est absente&#xa0;: rgmanager ne démarre pas et aucune VM n’est en HA</translation>
    </message>
    <message>
        <source>Mark the saved copy as dropped</source>
        <translation>Marquer la copie de secours comme abandonnée</translation>
    </message>
    <message>
        <source>Acknowledge the data warnings for %1</source>
        <translation>Acquitter les alertes sur les données de %1</translation>
    </message>
    <message>
        <source>The repair record on %1 is not up to date yet</source>
        <translation>L’état de la réparation n’est pas encore à jour sur %1</translation>
    </message>
    <message>
        <source>Binôme will no longer list the older copy from %1. Its files are kept: %2</source>
        <translation>Binôme n’affichera plus l’ancienne copie du %1. Ses fichiers sont conservés&#xa0;: %2</translation>
    </message>
    <message>
        <source>Check for writes since the repair and log the restore attempt</source>
        <translation>Vérifier l’absence d’écritures depuis la réparation et consigner la tentative de restauration</translation>
    </message>
    <message>
        <source>This action will also stop the following resources, and they will stay stopped: %1</source>
        <translation>Cette action arrêtera aussi les ressources suivantes, qui resteront arrêtées&#xa0;: %1</translation>
    </message>
    <message>
        <source>Pacemaker would not apply this change: %1</source>
        <translation>Pacemaker n’appliquerait pas cette modification&#xa0;: %1</translation>
    </message>
    <message>
        <source>The Pacemaker transition ended in an unexpected state: %1</source>
        <translation>La transition Pacemaker s’est terminée dans un état inattendu&#xa0;: %1</translation>
    </message>
    <message>
        <source>A Pacemaker transition is still in progress</source>
        <translation>Une transition Pacemaker est encore en cours</translation>
    </message>
    <message>
        <source>%1 cannot be moved, because it is stopped or runs on several nodes</source>
        <translation>Impossible de déplacer %1&#xa0;: la ressource est arrêtée ou s’exécute sur plusieurs nœuds</translation>
    </message>
    <message>
        <source>%1 still has a failed action</source>
        <translation>%1 a toujours une action en échec</translation>
    </message>
    <message>
        <source>%1 is still managed</source>
        <translation>Pacemaker gère toujours %1</translation>
    </message>
    <message>
        <source>%1 is still unmanaged; check the resource defaults, its node and its failures</source>
        <translation>Pacemaker ne gère toujours pas %1&#xa0;; vérifiez les valeurs par défaut des ressources, son nœud et ses échecs</translation>
    </message>
    <message>
        <source>the net section of the quorum device has no host</source>
        <translation>le paramètre host est absent de la section net du QDevice</translation>
    </message>
    <message>
        <source>logger_subsys requires a subsys key</source>
        <translation>la section logger_subsys doit contenir une clé subsys</translation>
    </message>
    <message>
        <source>Proxmox VE allows only one %1 section here</source>
        <translation>Proxmox VE n’autorise ici qu’une seule section %1</translation>
    </message>
    <message>
        <source>no pve-ha-crm instance is the HA master</source>
        <translation>aucune instance de pve-ha-crm n’est maître HA</translation>
    </message>
    <message>
        <source>The HA manager would ignore the command: %1</source>
        <translation>Le gestionnaire HA ignorerait la commande&#xa0;: %1</translation>
    </message>
    <message>
        <source>the file is not XML</source>
        <translation>le fichier n’est pas au format XML</translation>
    </message>
    <message>
        <source>Command-line interface of Binôme, the console for two-node clusters.</source>
        <translation>Interface en ligne de commande de Binôme, la console pour clusters à deux nœuds.</translation>
    </message>
    <message>
        <source>this method has only an “on” action</source>
        <translation>cette méthode ne contient qu’une action «&#xa0;on&#xa0;»</translation>
    </message>
    <message>
        <source>the file contains a DOCTYPE declaration</source>
        <translation>le fichier contient une déclaration DOCTYPE</translation>
    </message>
    <message>
        <source>the cluster network on %2 uses %1 in mode %3</source>
        <translation>sur %2, le réseau du cluster passe par %1 en mode %3</translation>
    </message>
    <message>
        <source>a single lost ping makes this heuristic fail</source>
        <translation>un seul ping perdu suffit à faire échouer cette heuristique</translation>
    </message>
    <message>
        <source>a brief disk latency spike is enough to evict a node</source>
        <translation>un bref pic de latence du disque suffit à exclure un nœud</translation>
    </message>
    <message>
        <source>%2 has %1 votes, but cman accepts only 0 to %3</source>
        <translation>%2 a %1 votes, mais cman n’accepte que des valeurs de 0 à %3</translation>
    </message>
    <message>
        <source>the delay always protects %1; move it if the guests move to the other node</source>
        <translation>le délai protège toujours %1&#xa0;; déplacez-le si les VM passent sur l’autre nœud</translation>
    </message>
    <message>
        <source>%1 is already fencing a node. Only one node can be fenced at a time</source>
        <translation>%1 effectue déjà un fencing. Une seule opération de fencing est possible à la fois</translation>
    </message>
    <message>
        <source>Lower the expected votes so that %1 has quorum on its own</source>
        <translation>Réduire le nombre de votes attendus pour que %1 ait le quorum à lui seul</translation>
    </message>
    <message>
        <source>rescue is not available: a node has quorum, or no node is reachable</source>
        <translation>procédure de secours indisponible&#xa0;: un nœud a le quorum, ou aucun n’est joignable</translation>
    </message>
    <message>
        <source>Drive %1 of %2 has local media mounted (%3). Eject it first</source>
        <translation>Le lecteur %1 de %2 contient un média local (%3). Éjectez-le d’abord</translation>
    </message>
    <message>
        <source>fence agent “%1” is not provided by any package</source>
        <translation>l’agent de fencing «&#xa0;%1&#xa0;» n’est fourni par aucun paquet</translation>
    </message>
    <message>
        <source>Take %1 out of the cluster</source>
        <translation>Sortir %1 du cluster</translation>
    </message>
    <message>
        <source>Reboot %1 from the operating system</source>
        <translation>Redémarrer %1 depuis le système d’exploitation</translation>
    </message>
    <message>
        <source>If you cancel, the remaining guests are not migrated. Guests already migrated stay on the target node</source>
        <translation>En cas d’annulation, les VM restantes ne sont pas migrées. Les VM déjà migrées restent sur le nœud cible</translation>
    </message>
    <message>
        <source>Migration of %1 cancelled, but the state of the guest on %2 could not be confirmed: %3</source>
        <translation>Migration de %1 annulée, mais l’état de la VM sur %2 n’a pas pu être confirmé&#xa0;: %3</translation>
    </message>
    <message>
        <source>No further cluster services can be started while %1 is the only node</source>
        <translation>Aucun autre service du cluster ne peut être démarré sur %1 tant qu’il est le seul nœud</translation>
    </message>
    <message>
        <source>the XML declaration must be at the very start of the file</source>
        <translation>la déclaration XML doit se trouver au tout début du fichier</translation>
    </message>
    <message>
        <source>cannot determine how many votes %1 would have left</source>
        <translation>impossible de déterminer combien de votes il resterait à %1</translation>
    </message>
    <message>
        <source>the fencing configuration of %2 could not be read from cluster.conf</source>
        <translation>la configuration du fencing de %2 n’a pas pu être lue dans cluster.conf</translation>
    </message>
    <message>
        <source>%1 fences %2 through its BMC, which is reachable</source>
        <translation>%1 effectue le fencing de %2 via sa carte IPMI, qui est joignable</translation>
    </message>
    <message>
        <source>the DRBD resources used by %1 could not be identified</source>
        <translation>les ressources DRBD utilisées par %1 n’ont pas pu être identifiées</translation>
    </message>
    <message>
        <source>the device of volume group %1 could not be identified</source>
        <translation>le périphérique du groupe de volumes %1 n’a pas pu être identifié</translation>
    </message>
    <message>
        <source>bridge %2 could not be checked on %1</source>
        <translation>le bridge %2 n’a pas pu être vérifié sur %1</translation>
    </message>
    <message>
        <source>the device for %2 could not be checked on %1</source>
        <translation>le périphérique de %2 n’a pas pu être vérifié sur %1</translation>
    </message>
    <message>
        <source>free memory on %1 could not be checked</source>
        <translation>la mémoire libre de %1 n’a pas pu être vérifiée</translation>
    </message>
    <message>
        <source>checked %1 ago; power and switch failures not included</source>
        <translation>vérifié il y a %1&#xa0;; pannes électriques et de switch non prises en compte</translation>
    </message>
    <message>
        <source>Fencing is disabled (stonith-enabled=false). If the nodes lose contact, both may run the same resource</source>
        <translation>Le fencing est désactivé (stonith-enabled=false). Si les nœuds perdent le contact, la même ressource peut s’exécuter sur les deux</translation>
    </message>
    <message>
        <source>A move or ban command has banned %1 from %2, so it cannot fail over to that node</source>
        <translation>Une commande move ou ban a exclu %1 de %2&#xa0;: aucune bascule n’est possible vers ce nœud</translation>
    </message>
    <message>
        <source>cannot predict whether %1 will recover a guest in state %2</source>
        <translation>impossible de prévoir si %1 relancera une VM à l’état «&#xa0;%2&#xa0;»</translation>
    </message>
    <message>
        <source>fencing is disabled: both nodes may run the same resource</source>
        <translation>le fencing est désactivé&#xa0;: les deux nœuds peuvent exécuter la même ressource</translation>
    </message>
    <message>
        <source>the token timeout (%1 ms) is very short</source>
        <translation>le délai du token (%1 ms) est très court</translation>
    </message>
    <message>
        <source>the quorum device requires a votes setting</source>
        <translation>le paramètre votes du QDevice est obligatoire</translation>
    </message>
    <message>
        <source>Resource monitoring, fencing and failover are suspended until maintenance mode is turned off</source>
        <translation>La surveillance des ressources, le fencing et la bascule sont suspendus jusqu’à la sortie du mode maintenance</translation>
    </message>
    <message>
        <source>checked %1 ago; switch failures not included</source>
        <translation>vérifié il y a %1&#xa0;; pannes de switch non prises en compte</translation>
    </message>
    <message>
        <source>checked %1 ago; power failures not included</source>
        <translation>vérifié il y a %1&#xa0;; pannes électriques non prises en compte</translation>
    </message>
    <message>
        <source>quorum is calculated from this value, but the difference has no effect here</source>
        <translation>le quorum est calculé à partir de cette valeur, mais l’écart est ici sans effet</translation>
    </message>
    <message>
        <source>The cluster may not survive this test: %1</source>
        <translation>Le cluster risque de ne pas résister à ce test&#xa0;: %1</translation>
    </message>
    <message>
        <source>To keep a resource off, stop it through Pacemaker first (target-role=Stopped). It will stay stopped until you start it manually</source>
        <translation>Pour garder une ressource à l’arrêt, arrêtez-la d’abord via Pacemaker (target-role=Stopped). Elle restera arrêtée jusqu’à un démarrage manuel</translation>
    </message>
    <message>
        <source>the cluster&apos;s HA manager could not be identified</source>
        <translation>le gestionnaire HA du cluster n’a pas pu être identifié</translation>
    </message>
    <message>
        <source>a test program; its score is added to the node&apos;s score when it succeeds</source>
        <translation>programme de test&#xa0;; s’il réussit, son score s’ajoute à celui du nœud</translation>
    </message>
    <message>
        <source>These servers are not in a cluster yet. You can create one on the Setup page, with the administrator role.</source>
        <translation>Ces serveurs ne forment pas encore de cluster. La page Installation permet de le créer, avec le rôle administrateur.</translation>
    </message>
    <message>
        <source>no change for %1, not predicted for %2</source>
        <translation>sans changement pour %1, pas de prévision pour %2</translation>
    </message>
    <message numerus="yes">
        <source>%n other resource(s)</source>
        <translation>
            <numerusform>%n autre ressource</numerusform>
            <numerusform>%n autres ressources</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 cannot fence %2: %n resource(s) down (%3) until %2 is confirmed off</source>
        <translation>
            <numerusform>Fencing de %2 par %1 impossible&#xa0;: %n ressource à l’arrêt (%3) tant que l’extinction de %2 n’est pas confirmée</numerusform>
            <numerusform>Fencing de %2 par %1 impossible&#xa0;: %n ressources à l’arrêt (%3) tant que l’extinction de %2 n’est pas confirmée</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%2 unreachable, %1 is fencing it; %n resource(s) down (%3)</source>
        <translation>
            <numerusform>%2 injoignable, fencing en cours par %1&#xa0;; %n ressource à l’arrêt (%3)</numerusform>
            <numerusform>%2 injoignable, fencing en cours par %1&#xa0;; %n ressources à l’arrêt (%3)</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%2 was fenced; %n resource(s) starting on %1 (%3)</source>
        <translation>
            <numerusform>Fencing de %2 effectué&#xa0;: %n ressource démarre sur %1 (%3)</numerusform>
            <numerusform>Fencing de %2 effectué&#xa0;: %n ressources démarrent sur %1 (%3)</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Pacemaker failed to recover %n resource(s) (%1): down until the failures are cleaned up</source>
        <translation>
            <numerusform>Pacemaker n’a pas pu relancer %n ressource (%1)&#xa0;: arrêt jusqu’à l’effacement des échecs (cleanup)</numerusform>
            <numerusform>Pacemaker n’a pas pu relancer %n ressources (%1)&#xa0;: arrêt jusqu’à l’effacement des échecs (cleanup)</numerusform>
        </translation>
    </message>
    <message>
        <source>Resolved (%1 to %2): %3. No downtime</source>
        <translation>Résolu (de %1 à %2)&#xa0;: %3. Aucune interruption de service</translation>
    </message>
    <message>
        <source>Resolved (%1 to %2): %3. Downtime: %4</source>
        <translation>Résolu (de %1 à %2)&#xa0;: %3. Interruption&#xa0;: %4</translation>
    </message>
    <message>
        <source>if %2 also fails, all services stop</source>
        <translation>si %2 tombe aussi en panne, tous les services s’arrêtent</translation>
    </message>
    <message>
        <source>No downtime.</source>
        <translation>Aucune interruption de service.</translation>
    </message>
    <message>
        <source>Downtime:</source>
        <translation>Interruptions de service&#xa0;:</translation>
    </message>
    <message>
        <source>No service interruption is expected</source>
        <translation>Aucune interruption de service n’est prévue</translation>
    </message>
    <message>
        <source>The HA manager will start the stopped services</source>
        <translation>Le gestionnaire HA démarrera les services arrêtés</translation>
    </message>
    <message>
        <source>cman on %1 runs version %2 of cluster.conf instead of %3. Check the Configuration page.</source>
        <translation>Sur %1, cman utilise la version %2 de cluster.conf au lieu de la version %3. Consultez la page Configuration.</translation>
    </message>
    <message>
        <source>%1 is not connected and UpToDate on both nodes. Repair it on the Replication page.</source>
        <translation>%1 n’est pas connectée et UpToDate sur les deux nœuds. Réparez-la depuis la page Réplication.</translation>
    </message>
    <message>
        <source>Resync of %1 in progress</source>
        <translation>Resynchronisation de %1 en cours</translation>
    </message>
    <message>
        <source>/etc/drbd.d contains resources, but drbdadm lists none. Check “drbdadm dump”.</source>
        <translation>/etc/drbd.d contient des ressources, mais drbdadm n’en liste aucune. Vérifiez avec «&#xa0;drbdadm dump&#xa0;».</translation>
    </message>
    <message>
        <source>DRBD resources not connected</source>
        <translation>Ressources DRBD à connecter</translation>
    </message>
    <message>
        <source>cluster.conf has other fence devices. Remove them first.</source>
        <translation>cluster.conf contient d’autres équipements de fencing. Retirez-les d’abord.</translation>
    </message>
    <message>
        <source>Disconnect %1 from the quorum disk</source>
        <translation>Déconnecter %1 du disque de quorum</translation>
    </message>
    <message>
        <source>%1 is still connected to the quorum disk.</source>
        <translation>%1 est toujours connecté au disque de quorum.</translation>
    </message>
    <message>
        <source>Delete the quorum disk on %1</source>
        <translation>Supprimer le disque de quorum sur %1</translation>
    </message>
    <message>
        <source>The quorum disk still exists on %1.</source>
        <translation>Le disque de quorum existe toujours sur %1.</translation>
    </message>
    <message>
        <source>%1 has pending network changes, which would replace the address at the next boot. Apply or revert them in Proxmox VE first.</source>
        <translation>%1 a des modifications réseau en attente, qui effaceraient l’adresse au prochain démarrage. Appliquez-les ou annulez-les d’abord dans Proxmox VE.</translation>
    </message>
    <message>
        <source>The settings of %2 on %1 were edited after setup. Remove them manually.</source>
        <translation>La configuration de %2 sur %1 a été modifiée après l’installation. Retirez-la à la main.</translation>
    </message>
    <message>
        <source>The agent options must not contain agent, name or option.</source>
        <translation>Les options de l’agent ne doivent contenir ni agent, ni name, ni option.</translation>
    </message>
    <message>
        <source>Both nodes already have a second fence method. Setup has not tested it.</source>
        <translation>Les deux nœuds ont déjà une seconde méthode de fencing, que l’assistant n’a pas testée.</translation>
    </message>
    <message>
        <source>A node cannot log in to the PDU. Check the PDU, or enter its new password.</source>
        <translation>Un nœud ne peut pas se connecter au PDU. Vérifiez le PDU ou saisissez son nouveau mot de passe.</translation>
    </message>
    <message>
        <source>Second fence method missing</source>
        <translation>Seconde méthode de fencing à ajouter</translation>
    </message>
    <message>
        <source>Stop DRBD on %1</source>
        <translation>Arrêter DRBD sur %1</translation>
    </message>
    <message>
        <source>DRBD is still running on %1.</source>
        <translation>DRBD est toujours actif sur %1.</translation>
    </message>
    <message>
        <source>%1 has not booted. Power it on, and set its firmware to start when power returns.</source>
        <translation>%1 n’a pas démarré. Allumez-le, et réglez son firmware pour qu’il démarre au retour du courant.</translation>
    </message>
    <message>
        <source>%1 is running guests: %2. Migrate them first.</source>
        <translation>Des VM s’exécutent sur %1&#xa0;: %2. Migrez-les d’abord.</translation>
    </message>
    <message>
        <source>If the outlets are swapped, %1 will lose power and these guests will stop: %2</source>
        <translation>Si les prises sont inversées, %1 s’éteindra et ces VM s’arrêteront&#xa0;: %2</translation>
    </message>
    <message>
        <source>Add the PDU as a second fence method</source>
        <translation>Ajouter le PDU comme seconde méthode de fencing</translation>
    </message>
    <message>
        <source>Delete the PDU passwords on %1</source>
        <translation>Supprimer les mots de passe du PDU sur %1</translation>
    </message>
    <message>
        <source>%1 still has a PDU password.</source>
        <translation>Un mot de passe du PDU existe toujours sur %1.</translation>
    </message>
    <message>
        <source>%1 did not complete the power cycle, and the outlet is on again. If %1 rebooted, swap the outlets. Then reboot %2.</source>
        <translation>%1 n’a pas terminé le cycle d’alimentation, et la prise a été rallumée. Si %1 a redémarré, inversez les prises. Redémarrez ensuite %2.</translation>
    </message>
    <message>
        <source>%1 kept running: the outlet is wrong, or the server has a second power supply. Reboot %1 so that it rejoins the cluster.</source>
        <translation>%1 ne s’est pas éteint&#xa0;: la prise n’est pas la bonne, ou le serveur a une seconde alimentation. Redémarrez %1 pour qu’il rejoigne le cluster.</translation>
    </message>
    <message>
        <source>Both nodes have the iSCSI initiator name %1, so their sessions can conflict. Change it in /etc/iscsi/initiatorname.iscsi on one node, and restart open-iscsi.</source>
        <translation>Les deux nœuds ont le même nom d’initiateur iSCSI, %1&#xa0;: la session de l’un peut fermer celle de l’autre. Changez-le dans /etc/iscsi/initiatorname.iscsi sur un nœud, puis redémarrez open-iscsi.</translation>
    </message>
    <message>
        <source>Mark cman as requiring a restart</source>
        <translation>Signaler qu’un redémarrage de cman est requis</translation>
    </message>
    <message>
        <source>Stop qdiskd on %1</source>
        <translation>Arrêter qdiskd sur %1</translation>
    </message>
    <message>
        <source>The quorum disk is still registered on %1.</source>
        <translation>Le disque de quorum est toujours enregistré sur %1.</translation>
    </message>
    <message>
        <source>Remove the quorum disk</source>
        <translation>Retirer le disque de quorum</translation>
    </message>
    <message>
        <source>Without the quorum disk, nodes that lose contact try to fence each other.</source>
        <translation>Sans disque de quorum, une coupure entre les nœuds provoque un fencing mutuel.</translation>
    </message>
    <message>
        <source>The quorum server is unreachable, so its iSCSI target is not removed.</source>
        <translation>Le serveur de quorum est injoignable&#xa0;: sa cible iSCSI ne sera pas supprimée.</translation>
    </message>
    <message>
        <source>Reset the status of this stage</source>
        <translation>Réinitialiser l’état de cette phase</translation>
    </message>
    <message>
        <source>DRBD will not start when %1 boots. Check “update-rc.d drbd enable”.</source>
        <translation>DRBD ne sera pas lancé au démarrage de %1. Vérifiez avec «&#xa0;update-rc.d drbd enable&#xa0;».</translation>
    </message>
    <message>
        <source>qemu-img on %1 is too old to verify a copy. Use an ISO, or update Proxmox VE.</source>
        <translation>Sur %1, qemu-img est trop ancien pour vérifier une copie. Utilisez une image ISO ou mettez Proxmox VE à jour.</translation>
    </message>
    <message>
        <source>Guest %1 is stopped</source>
        <translation>VM %1 arrêtée</translation>
    </message>
    <message>
        <source>The disk of guest %1 will be overwritten with %2.</source>
        <translation>Le disque de la VM %1 sera écrasé par %2.</translation>
    </message>
    <message>
        <source>Guest %1 and its disk are kept.</source>
        <translation>La VM %1 et son disque sont conservés.</translation>
    </message>
    <message>
        <source>Guest %1 will be shut down and started again.</source>
        <translation>La VM %1 sera arrêtée puis redémarrée.</translation>
    </message>
    <message>
        <source>%1 (since at least %2)</source>
        <translation>%1 (au moins depuis le %2)</translation>
    </message>
    <message>
        <source>Binôme stopped the action because its lock could not be verified after the computer resumed from sleep. Check the cluster before you continue.</source>
        <translation>Binôme a interrompu l’action, car son verrou n’a pas pu être vérifié à la sortie de veille du poste. Vérifiez l’état du cluster avant de continuer.</translation>
    </message>
    <message>
        <source>Binôme stopped the action because another instance or an administrator removed its lock on %1. Check the cluster before you continue.</source>
        <translation>Binôme a interrompu l’action, car une autre instance ou un administrateur a supprimé son verrou sur %1. Vérifiez l’état du cluster avant de continuer.</translation>
    </message>
    <message>
        <source>Binôme stopped the action because %1 took over the action lock on %2. Check the cluster before you continue.</source>
        <translation>Binôme a interrompu l’action, car %1 a pris le verrou sur %2. Vérifiez l’état du cluster avant de continuer.</translation>
    </message>
    <message>
        <source>%1: saved data not restored</source>
        <translation>%1&#xa0;: données sauvegardées non restaurées</translation>
    </message>
    <message>
        <source>Finish the repair, unless another administrator is running it.</source>
        <translation>Terminez la réparation, sauf si un autre administrateur s’en charge.</translation>
    </message>
    <message>
        <source>Restart the repair or finish it with the same options, unless another administrator is running it.</source>
        <translation>Relancez la réparation ou terminez-la avec les mêmes options, sauf si un autre administrateur s’en charge.</translation>
    </message>
    <message>
        <source>Another Binôme instance is recording the history of this cluster</source>
        <translation>Une autre instance de Binôme enregistre l’historique de ce cluster</translation>
    </message>
    <message>
        <source>The action lock could not be set on %1. Another workstation could run an action at the same time</source>
        <translation>Le verrou d’action n’a pas pu être posé sur %1. Un autre poste pourrait lancer une action en même temps</translation>
    </message>
    <message>
        <source>the state of the resource is unknown on at least one node</source>
        <translation>l’état de la ressource est inconnu sur au moins un nœud</translation>
    </message>
    <message>
        <source>No redundancy: %1 was powered off from this computer at %2, running on %3 only</source>
        <translation>Mode dégradé&#xa0;: %1 éteint depuis ce poste à %2, seul %3 est en service</translation>
    </message>
    <message>
        <source>Both nodes are members</source>
        <translation>Les deux nœuds sont membres</translation>
    </message>
    <message>
        <source>Requires the earlier stages</source>
        <translation>Prérequis&#xa0;: phases précédentes</translation>
    </message>
    <message>
        <source>Second link not added</source>
        <translation>Second lien à ajouter</translation>
    </message>
    <message>
        <source>Services not started</source>
        <translation>Services à démarrer</translation>
    </message>
    <message>
        <source>Cluster not created</source>
        <translation>Cluster à créer</translation>
    </message>
    <message>
        <source>Fencing not configured</source>
        <translation>Fencing à configurer</translation>
    </message>
    <message>
        <source>Fencing of %1 not tested</source>
        <translation>Fencing de %1 à tester</translation>
    </message>
    <message>
        <source>IPMI tested on both nodes</source>
        <translation>IPMI testé sur les deux nœuds</translation>
    </message>
    <message>
        <source>Record the test result in the CIB</source>
        <translation>Consigner le résultat du test dans la CIB</translation>
    </message>
    <message>
        <source>Replication link missing</source>
        <translation>Lien de réplication à configurer</translation>
    </message>
    <message>
        <source>Quorum server not added</source>
        <translation>Serveur de quorum à ajouter</translation>
    </message>
    <message>
        <source>Servers checked</source>
        <translation>Serveurs vérifiés</translation>
    </message>
    <message>
        <source>Packages not installed</source>
        <translation>Paquets à installer</translation>
    </message>
    <message>
        <source>Configuration not reloaded</source>
        <translation>Configuration non rechargée</translation>
    </message>
    <message>
        <source>Requires replicated storage</source>
        <translation>Prérequis&#xa0;: stockage répliqué</translation>
    </message>
    <message>
        <source>Failover not tested</source>
        <translation>Bascule à tester</translation>
    </message>
    <message>
        <source>Guest not created</source>
        <translation>VM à créer</translation>
    </message>
    <message>
        <source>SSH keys not installed</source>
        <translation>Clés SSH à installer</translation>
    </message>
    <message>
        <source>Migration tested, %1 downtime</source>
        <translation>Migration testée, pause de %1</translation>
    </message>
    <message>
        <source>Migration to %1 not tested</source>
        <translation>Migration vers %1 à tester</translation>
    </message>
    <message>
        <source>Verify the live migration and record the result</source>
        <translation>Vérifier la migration à chaud et consigner le résultat</translation>
    </message>
    <message>
        <source>LVM filter missing</source>
        <translation>Filtre LVM à rétablir</translation>
    </message>
    <message>
        <source>Disks not initialized</source>
        <translation>Disques à initialiser</translation>
    </message>
    <message>
        <source>DRBD setup incomplete</source>
        <translation>Ressource DRBD à finaliser</translation>
    </message>
    <message>
        <source>PDU login not configured</source>
        <translation>Accès au PDU à configurer</translation>
    </message>
    <message>
        <source>Outlet of %1 not tested</source>
        <translation>Prise de %1 à tester</translation>
    </message>
    <message>
        <source>Both PDU outlets tested</source>
        <translation>Deux prises de PDU testées</translation>
    </message>
    <message>
        <source>Tested in both directions</source>
        <translation>Testée dans les deux sens</translation>
    </message>
    <message>
        <source>Second node not joined</source>
        <translation>Second nœud à ajouter</translation>
    </message>
    <message>
        <source>Record the result in /etc/pve</source>
        <translation>Consigner le résultat dans /etc/pve</translation>
    </message>
    <message>
        <source>Requires the migration test</source>
        <translation>Prérequis&#xa0;: test de migration</translation>
    </message>
    <message>
        <source>Clear the test result</source>
        <translation>Effacer le résultat du test</translation>
    </message>
    <message>
        <source>Replication not configured</source>
        <translation>Réplication à configurer</translation>
    </message>
    <message>
        <source>Replica out of date</source>
        <translation>Réplica à mettre à jour</translation>
    </message>
    <message>
        <source>HA not enabled</source>
        <translation>HA à activer</translation>
    </message>
    <message>
        <source>Requires ZFS storage</source>
        <translation>Prérequis&#xa0;: stockage ZFS</translation>
    </message>
    <message>
        <source>VM not created</source>
        <translation>VM à créer</translation>
    </message>
    <message>
        <source>Requires a guest under HA</source>
        <translation>Prérequis&#xa0;: VM en HA</translation>
    </message>
    <message>
        <source>Allow SSH from %1 to %2</source>
        <translation>Autoriser SSH de %1 vers %2</translation>
    </message>
    <message>
        <source>Prerequisites met</source>
        <translation>Prérequis satisfaits</translation>
    </message>
    <message>
        <source>Storage not added</source>
        <translation>Stockage à ajouter</translation>
    </message>
    <message>
        <source>ZFS pool not created</source>
        <translation>Pool ZFS à créer</translation>
    </message>
    <message>
        <source>Without a quorum server, a node loses quorum when the other fails. If HA is active, its watchdog then resets it.</source>
        <translation>Sans serveur de quorum, un nœud perd le quorum lorsque l’autre tombe en panne. Si la HA est active, son watchdog le réinitialise alors.</translation>
    </message>
    <message>
        <source>Setup creates the user %1 on the BMC of %2. Choose its password.</source>
        <translation>L’assistant crée l’utilisateur %1 sur la carte IPMI de %2. Choisissez son mot de passe.</translation>
    </message>
    <message>
        <source>The user %1 exists on the BMC of %2. Enter its current password.</source>
        <translation>L’utilisateur %1 existe déjà sur la carte IPMI de %2. Saisissez son mot de passe actuel.</translation>
    </message>
    <message>
        <source>%1 loses quorum for a few seconds while %2 joins. Its guests keep running.</source>
        <translation>%1 perd le quorum pendant quelques secondes lors de l’ajout de %2. Ses VM restent en service.</translation>
    </message>
    <message>
        <source>Configuration not copied</source>
        <translation>Configuration à copier</translation>
    </message>
    <message>
        <source>The cluster will no longer fence with %1. If a node has no other fence device, its resources will not fail over</source>
        <translation>Le cluster n’utilisera plus %1 pour le fencing. Si un nœud n’a pas d’autre équipement de fencing, ses ressources ne basculeront pas</translation>
    </message>
    <message>
        <source>Verify that %1 is powered off (two readings)</source>
        <translation>Vérifier que %1 est éteint (deux lectures)</translation>
    </message>
    <message>
        <source>restart one node at a time, and check first that the other node has quorum</source>
        <translation>redémarrez un nœud à la fois, après avoir vérifié que l’autre a le quorum</translation>
    </message>
    <message>
        <source>system power</source>
        <translation>alimentation du système</translation>
    </message>
    <message>
        <source>Remove guest %1 from HA and replication</source>
        <translation>Retirer la VM %1 de la HA et de la réplication</translation>
    </message>
    <message>
        <source>Wait for rgmanager on %1</source>
        <translation>Attendre rgmanager sur %1</translation>
    </message>
    <message>
        <source>no reachable node is a cluster member</source>
        <translation>aucun nœud joignable n’est membre du cluster</translation>
    </message>
    <message>
        <source>Action completed: %1</source>
        <translation>Action terminée&#xa0;: %1</translation>
    </message>
    <message>
        <source>Action not confirmed: %1</source>
        <translation>Action non confirmée&#xa0;: %1</translation>
    </message>
    <message>
        <source>Action failed: %1</source>
        <translation>Échec de l’action&#xa0;: %1</translation>
    </message>
    <message>
        <source>Action cancelled: %1</source>
        <translation>Action annulée&#xa0;: %1</translation>
    </message>
    <message>
        <source>Action refused: %1</source>
        <translation>Action refusée&#xa0;: %1</translation>
    </message>
    <message>
        <source>Action interrupted: %1</source>
        <translation>Action interrompue&#xa0;: %1</translation>
    </message>
    <message>
        <source>Action started: %1</source>
        <translation>Action lancée&#xa0;: %1</translation>
    </message>
    <message>
        <source>The quorum service stopped, or the nodes lost their connection to the quorum server</source>
        <translation>Le service de quorum s’est arrêté, ou les nœuds ont perdu leur connexion au serveur de quorum</translation>
    </message>
    <message>
        <source>%1 is down or disconnected</source>
        <translation>%1 est arrêté ou déconnecté</translation>
    </message>
    <message>
        <source>%1 has no vote from the quorum server</source>
        <translation>%1 n’a pas le vote du serveur de quorum</translation>
    </message>
    <message>
        <source>%1 of %2 on %3</source>
        <translation>%1 de %2 sur %3</translation>
    </message>
    <message>
        <source>A repair discards the changes of one node</source>
        <translation>La réparation sacrifie les modifications d’un des nœuds</translation>
    </message>
    <message>
        <source>A repair discards the changes of one node. Changed: %1</source>
        <translation>La réparation sacrifie les modifications d’un des nœuds. Données modifiées&#xa0;: %1</translation>
    </message>
    <message>
        <source>Both nodes changed the data while replication was interrupted</source>
        <translation>Les deux nœuds ont modifié les données pendant l’interruption de la réplication</translation>
    </message>
    <message>
        <source>%1 was started on a second node while it was still running</source>
        <translation>Démarrage de %1 sur un second nœud alors que la première instance tournait encore</translation>
    </message>
    <message>
        <source>Both instances wrote to the same disk</source>
        <translation>Les deux instances ont écrit sur le même disque</translation>
    </message>
    <message>
        <source>A disk of %1 reported an error</source>
        <translation>Un disque de %1 a signalé une erreur</translation>
    </message>
    <message>
        <source>%1 failed, and %2 could not recover it</source>
        <translation>Panne de %1, que %2 n’a pas pu relancer</translation>
    </message>
    <message>
        <source>%1 stopped, and %2 did not restart it</source>
        <translation>Arrêt de %1, sans redémarrage par %2</translation>
    </message>
    <message>
        <source>State of %1 according to %2</source>
        <translation>État de %1 selon %2</translation>
    </message>
    <message>
        <source>HA was suspended for the whole cluster</source>
        <translation>La HA a été suspendue sur tout le cluster</translation>
    </message>
    <message>
        <source>%1 was put in standby or maintenance mode</source>
        <translation>%1 a été mis en standby ou en mode maintenance</translation>
    </message>
    <message>
        <source>No node can be reached from this computer. The cluster may be down, or only the connection to it</source>
        <translation>Aucun nœud n’est joignable depuis cet ordinateur. La panne peut venir du cluster ou seulement de la connexion</translation>
    </message>
    <message>
        <source>unreachable</source>
        <translation>injoignable</translation>
    </message>
    <message>
        <source>The incident file is damaged</source>
        <translation>Le fichier des incidents est endommagé</translation>
    </message>
    <message>
        <source>Cannot store incidents: %1</source>
        <translation>Impossible d’enregistrer les incidents&#xa0;: %1</translation>
    </message>
    <message>
        <source>The incident has no valid &quot;%1&quot; field</source>
        <translation>L’incident n’a pas de champ «&#xa0;%1&#xa0;» valide</translation>
    </message>
    <message>
        <source>There is no incident %1</source>
        <translation>L’incident %1 n’existe pas</translation>
    </message>
    <message>
        <source>The note is too long: the limit is %1 characters</source>
        <translation>La note est trop longue&#xa0;: la limite est de %1 caractères</translation>
    </message>
    <message>
        <source>The incident file was damaged or written by a newer version. It was renamed to %1</source>
        <translation>Le fichier des incidents était endommagé ou provenait d’une version plus récente. Il a été renommé en %1</translation>
    </message>
    <message>
        <source>Node %1 lost</source>
        <translation>Perte du nœud %1</translation>
    </message>
    <message>
        <source>Nodes separated without fencing</source>
        <translation>Nœuds séparés sans fencing</translation>
    </message>
    <message>
        <source>Fencing of %1 failed</source>
        <translation>Échec du fencing de %1</translation>
    </message>
    <message>
        <source>Fence loop</source>
        <translation>Boucle de fencing</translation>
    </message>
    <message>
        <source>Quorum lost</source>
        <translation>Quorum perdu</translation>
    </message>
    <message>
        <source>Quorum server lost</source>
        <translation>Perte du serveur de quorum</translation>
    </message>
    <message>
        <source>Split brain on %1</source>
        <translation>Split-brain sur %1</translation>
    </message>
    <message>
        <source>Replication of %1 interrupted</source>
        <translation>Réplication de %1 interrompue</translation>
    </message>
    <message>
        <source>Failure of %1</source>
        <translation>Panne de %1</translation>
    </message>
    <message>
        <source>%1 running on both nodes</source>
        <translation>%1 tourne sur les deux nœuds</translation>
    </message>
    <message>
        <source>Failover not ready</source>
        <translation>Bascule non assurée</translation>
    </message>
    <message>
        <source>Cluster unreachable</source>
        <translation>Cluster injoignable</translation>
    </message>
    <message>
        <source>Cluster maintenance</source>
        <translation>Maintenance du cluster</translation>
    </message>
    <message>
        <source>Maintenance of %1</source>
        <translation>Maintenance de %1</translation>
    </message>
    <message>
        <source>powered off</source>
        <translation>éteint</translation>
    </message>
    <message>
        <source>online</source>
        <translation>en ligne</translation>
    </message>
    <message>
        <source>reachable, state unknown</source>
        <translation>joignable, état inconnu</translation>
    </message>
    <message>
        <source>reachable, degraded</source>
        <translation>joignable, dégradé</translation>
    </message>
    <message>
        <source>running</source>
        <translation>en marche</translation>
    </message>
    <message>
        <source>paused</source>
        <translation>en pause</translation>
    </message>
    <message>
        <source>%1. %2 could not fence it</source>
        <translation>%1. %2 n’a pas pu le fencer</translation>
    </message>
    <message>
        <source>The cluster services on %1 stopped</source>
        <translation>Les services du cluster se sont arrêtés sur %1</translation>
    </message>
    <message>
        <source>The cluster link between %1 and %2 failed</source>
        <translation>Le lien du cluster entre %1 et %2 est tombé</translation>
    </message>
    <message>
        <source>%1 lost power or was powered off</source>
        <translation>%1 a perdu son alimentation ou a été éteint</translation>
    </message>
    <message>
        <source>%1 and its BMC both stopped responding, probably because of a power failure</source>
        <translation>%1 et son BMC ont cessé de répondre, probablement à cause d’une coupure de courant</translation>
    </message>
    <message>
        <source>%1 stopped responding: it crashed, or lost power or its network</source>
        <translation>%1 a cessé de répondre&#xa0;: plantage, coupure de courant ou perte du réseau</translation>
    </message>
    <message>
        <source>The nodes lost contact, and neither has enough votes</source>
        <translation>Les nœuds ont perdu le contact, et aucun n’a assez de votes</translation>
    </message>
    <message>
        <source>%1 was lost while %2 had no vote from the quorum server</source>
        <translation>%1 a été perdu alors que %2 n’avait pas le vote du serveur de quorum</translation>
    </message>
    <message>
        <source>%1 was lost, and %2 has too few votes alone</source>
        <translation>%1 a été perdu, et %2 seul n’a pas assez de votes</translation>
    </message>
    <message>
        <source>The cluster services stopped on all nodes</source>
        <translation>Les services du cluster se sont arrêtés sur tous les nœuds</translation>
    </message>
    <message>
        <source>The cluster link failed, and neither node fenced the other</source>
        <translation>Le lien du cluster est tombé, et aucun nœud n’a fencé l’autre</translation>
    </message>
    <message>
        <source>The cluster link is down, so each node fences the other after it restarts</source>
        <translation>Le lien du cluster est coupé&#xa0;: chaque nœud fence l’autre après son redémarrage</translation>
    </message>
    <message>
        <source>Action by %1: %2</source>
        <translation>Action de %1&#xa0;: %2</translation>
    </message>
    <message>
        <source>Node %1 taken offline</source>
        <translation>Mise hors ligne du nœud %1</translation>
    </message>
    <message>
        <source>Monitoring stopped</source>
        <translation>Arrêt de la surveillance</translation>
    </message>
    <message>
        <source>The end was not observed. The incident was over by %1</source>
        <translation>La fin n’a pas été observée. L’incident était terminé au plus tard le %1</translation>
    </message>
    <message>
        <source>the time on the node</source>
        <translation>l’heure du nœud</translation>
    </message>
    <message>
        <source>Event on the BMC of %1 (%2)</source>
        <translation>Événement sur la carte IPMI de %1 (%2)</translation>
    </message>
    <message>
        <source>%1 failed</source>
        <translation>Panne de %1</translation>
    </message>
    <message>
        <source>%1 stopped unexpectedly while %2 kept running.</source>
        <translation>Arrêt inattendu de %1, alors que %2 fonctionnait toujours.</translation>
    </message>
    <message>
        <source>The log of %1 was not available at %2</source>
        <translation>Journal de %1 indisponible lors de la lecture (%2)</translation>
    </message>
    <message>
        <source>Times from %1 are corrected for its clock offset</source>
        <translation>Les heures de %1 sont corrigées du décalage de son horloge</translation>
    </message>
    <message>
        <source>%1 booted</source>
        <translation>%1 a démarré</translation>
    </message>
    <message>
        <source>%1 booted after an unclean stop</source>
        <translation>%1 a démarré après un arrêt brutal</translation>
    </message>
    <message>
        <source>Cluster service started on %1</source>
        <translation>Service de cluster démarré sur %1</translation>
    </message>
    <message>
        <source>Cluster service stopped on %1</source>
        <translation>Service de cluster arrêté sur %1</translation>
    </message>
    <message>
        <source>%1 lost quorum</source>
        <translation>%1 a perdu le quorum</translation>
    </message>
    <message>
        <source>%1 has quorum</source>
        <translation>%1 a le quorum</translation>
    </message>
    <message>
        <source>%1 could not reach the quorum server</source>
        <translation>%1 n’a pas pu joindre le serveur de quorum</translation>
    </message>
    <message>
        <source>%1 lost the quorum disk</source>
        <translation>%1 a perdu le disque de quorum</translation>
    </message>
    <message>
        <source>%1 reached the quorum disk</source>
        <translation>%1 accède au disque de quorum</translation>
    </message>
    <message>
        <source>The fence agent failed on %1</source>
        <translation>L’agent de fencing a échoué sur %1</translation>
    </message>
    <message>
        <source>The watchdog of %1 expired</source>
        <translation>Le watchdog de %1 a expiré</translation>
    </message>
    <message>
        <source>%1 lost a cluster link to %2</source>
        <translation>%1 a perdu un lien de cluster vers %2</translation>
    </message>
    <message>
        <source>%1 stopped receiving the token from %2</source>
        <translation>%1 ne reçoit plus le token de %2</translation>
    </message>
    <message>
        <source>%1 is the only cluster member</source>
        <translation>%1 est le seul membre du cluster</translation>
    </message>
    <message>
        <source>%1 and %2 formed a cluster again</source>
        <translation>%1 et %2 forment de nouveau un cluster</translation>
    </message>
    <message>
        <source>An administrator requested fencing of %1</source>
        <translation>Un administrateur a demandé le fencing de %1</translation>
    </message>
    <message>
        <source>%1 started fencing %2</source>
        <translation>%1 a lancé le fencing de %2</translation>
    </message>
    <message>
        <source>%1 failed to fence %2</source>
        <translation>%1 n’a pas réussi à fencer %2</translation>
    </message>
    <message>
        <source>%1 was fenced</source>
        <translation>%1 a été fencé</translation>
    </message>
    <message>
        <source>An administrator confirmed that %1 is powered off</source>
        <translation>Un administrateur a confirmé que %1 est éteint</translation>
    </message>
    <message>
        <source>%1 started on %2</source>
        <translation>Démarrage de %1 sur %2</translation>
    </message>
    <message>
        <source>%1 stopped on %2</source>
        <translation>Arrêt de %1 sur %2</translation>
    </message>
    <message>
        <source>%1 failed on %2</source>
        <translation>Panne de %1 sur %2</translation>
    </message>
    <message>
        <source>The HA manager is starting %1 on %2</source>
        <translation>Le gestionnaire HA démarre %1 sur %2</translation>
    </message>
    <message>
        <source>%1 lost its DRBD connection on %2</source>
        <translation>%1 a perdu sa connexion DRBD sur %2</translation>
    </message>
    <message>
        <source>%1 was disconnected on %2</source>
        <translation>Déconnexion de %1 sur %2</translation>
    </message>
    <message>
        <source>%1 reconnected on %2</source>
        <translation>Reconnexion de %1 sur %2</translation>
    </message>
    <message>
        <source>%2 detected a split brain on %1</source>
        <translation>%2 a détecté un split-brain sur %1</translation>
    </message>
    <message>
        <source>%2 resolved the split brain on %1</source>
        <translation>%2 a résolu le split-brain sur %1</translation>
    </message>
    <message>
        <source>A shutdown of %1 was requested</source>
        <translation>L’arrêt de %1 a été demandé</translation>
    </message>
    <message>
        <source>The logs do not show when this ended</source>
        <translation>Les journaux n’indiquent pas l’heure de fin</translation>
    </message>
    <message>
        <source>%1 left the cluster in an orderly shutdown.</source>
        <translation>%1 a quitté le cluster lors d’un arrêt propre.</translation>
    </message>
    <message>
        <source>The cluster network failed while both nodes were running.</source>
        <translation>Le réseau du cluster est tombé alors que les deux nœuds fonctionnaient.</translation>
    </message>
    <message>
        <source>An administrator fenced %1.</source>
        <translation>Un administrateur a fencé %1.</translation>
    </message>
    <message>
        <source>%1 dropped out of the cluster, although it kept running.</source>
        <translation>%1 est sorti du cluster alors qu’il fonctionnait toujours.</translation>
    </message>
    <message>
        <source>%1 lost power.</source>
        <translation>%1 a perdu son alimentation.</translation>
    </message>
    <message>
        <source>The BMC of %1 recorded a hardware event.</source>
        <translation>La carte IPMI de %1 a enregistré un événement matériel.</translation>
    </message>
    <message>
        <source>%1 stopped responding without a shutdown.</source>
        <translation>%1 a cessé de répondre sans avoir été arrêté.</translation>
    </message>
    <message>
        <source>Both nodes restarted without a shutdown, which suggests a power outage.</source>
        <translation>Les deux nœuds ont redémarré sans arrêt propre, ce qui évoque une coupure de courant.</translation>
    </message>
    <message>
        <source>%1 restarted without a shutdown.</source>
        <translation>%1 a redémarré sans arrêt propre.</translation>
    </message>
    <message>
        <source>The fence agent reported an error.</source>
        <translation>L’agent de fencing a signalé une erreur.</translation>
    </message>
    <message>
        <source>The fence agent failed at once, which suggests wrong credentials or settings.</source>
        <translation>L’agent de fencing a échoué immédiatement, ce qui évoque des identifiants ou des réglages erronés.</translation>
    </message>
    <message>
        <source>Its fence device did not respond either, which suggests that both lost power.</source>
        <translation>Son équipement de fencing ne répondait pas non plus&#xa0;: tous deux ont probablement perdu leur alimentation.</translation>
    </message>
    <message>
        <source>The fence device did not respond.</source>
        <translation>L’équipement de fencing n’a pas répondu.</translation>
    </message>
    <message>
        <source>%1 %2</source>
        <translation>%1 %2</translation>
    </message>
    <message>
        <source>After booting, each node had quorum alone and fenced the other.</source>
        <translation>À chaque démarrage, un nœud obtenait seul le quorum et fençait l’autre.</translation>
    </message>
    <message>
        <source>%1 alone had too few votes for quorum.</source>
        <translation>Seul, %1 n’avait pas assez de voix pour le quorum.</translation>
    </message>
    <message>
        <source>The quorum server was unreachable, so %1 lost quorum.</source>
        <translation>Le serveur de quorum étant injoignable, %1 a perdu le quorum.</translation>
    </message>
    <message>
        <source>The quorum server gave no vote, so %1 lost quorum.</source>
        <translation>Sans la voix du serveur de quorum, %1 a perdu le quorum.</translation>
    </message>
    <message>
        <source>Planned shutdown of %1</source>
        <translation>Arrêt planifié de %1</translation>
    </message>
    <message>
        <source>Both nodes failed</source>
        <translation>Panne des deux nœuds</translation>
    </message>
    <message>
        <source>Cluster network failure</source>
        <translation>Panne du réseau du cluster</translation>
    </message>
    <message>
        <source>Last contact between the nodes</source>
        <translation>Dernier contact entre les nœuds</translation>
    </message>
    <message>
        <source>Last sign of life from %1</source>
        <translation>Dernier signe de vie de %1</translation>
    </message>
    <message>
        <source>%1 lost contact with the quorum server.</source>
        <translation>%1 a perdu le contact avec le serveur de quorum.</translation>
    </message>
    <message>
        <source>Both nodes lost contact with the quorum server, so the server or its network probably failed.</source>
        <translation>Les deux nœuds ont perdu le contact avec le serveur de quorum&#xa0;: le serveur ou son réseau est probablement tombé.</translation>
    </message>
    <message>
        <source>Last contact with the quorum server</source>
        <translation>Dernier contact avec le serveur de quorum</translation>
    </message>
    <message>
        <source>Connections to the quorum server stopped failing</source>
        <translation>Fin des échecs de connexion au serveur de quorum</translation>
    </message>
    <message>
        <source>Both nodes were Primary for %1 while replication was disconnected.</source>
        <translation>Les deux nœuds étaient Primary pour %1 pendant que la réplication était déconnectée.</translation>
    </message>
    <message>
        <source>DRBD discarded the changes that %2 had made to %1.</source>
        <translation>DRBD a abandonné les modifications faites par %2 sur %1.</translation>
    </message>
    <message>
        <source>Replication disconnected</source>
        <translation>Réplication déconnectée</translation>
    </message>
    <message>
        <source>An administrator or a script disconnected %1.</source>
        <translation>Un administrateur ou un script a déconnecté %1.</translation>
    </message>
    <message>
        <source>Replication interrupted</source>
        <translation>Réplication interrompue</translation>
    </message>
    <message>
        <source>The replication link failed while both nodes were running.</source>
        <translation>Le lien de réplication est tombé alors que les deux nœuds fonctionnaient.</translation>
    </message>
    <message>
        <source>%1 min %2 s</source>
        <translation>%1 min %2 s</translation>
    </message>
    <message>
        <source>%1 h %2 min</source>
        <translation>%1 h %2 min</translation>
    </message>
    <message>
        <source>Ongoing</source>
        <translation>En cours</translation>
    </message>
    <message>
        <source>Planned</source>
        <translation>Planifié</translation>
    </message>
    <message>
        <source>Resolved</source>
        <translation>Résolu</translation>
    </message>
    <message>
        <source>Planned work</source>
        <translation>Intervention planifiée</translation>
    </message>
    <message>
        <source>None</source>
        <translation>Aucune</translation>
    </message>
    <message>
        <source>Yes, amount unknown</source>
        <translation>Oui, volume inconnu</translation>
    </message>
    <message>
        <source>measured</source>
        <translation>mesuré</translation>
    </message>
    <message>
        <source>inferred</source>
        <translation>déduit</translation>
    </message>
    <message>
        <source>end unknown</source>
        <translation>fin inconnue</translation>
    </message>
    <message>
        <source>%1 so far</source>
        <translation>%1 à ce stade</translation>
    </message>
    <message>
        <source>about %1</source>
        <translation>environ %1</translation>
    </message>
    <message>
        <source>No outage recorded</source>
        <translation>Aucune coupure enregistrée</translation>
    </message>
    <message>
        <source>Nothing to compare</source>
        <translation>Rien à comparer</translation>
    </message>
    <message>
        <source>Check the hardware, power supplies and cluster network of the failed node before moving guests back to it.</source>
        <translation>Vérifiez le matériel, les alimentations et le réseau du cluster du nœud en panne avant d’y replacer des VM.</translation>
    </message>
    <message>
        <source>Repair the fence device and test it from the other node. Add a second fencing method with its own power supply, such as a switched PDU.</source>
        <translation>Réparez l’équipement de fencing et testez-le depuis l’autre nœud. Ajoutez une seconde méthode de fencing alimentée séparément, par exemple une PDU.</translation>
    </message>
    <message>
        <source>Repair the cluster network and add a second link. Configure fencing to power a node off instead of rebooting it.</source>
        <translation>Réparez le réseau du cluster et ajoutez un second lien. Configurez le fencing pour qu’il éteigne le nœud au lieu de le redémarrer.</translation>
    </message>
    <message>
        <source>Make sure that the quorum server shares no power supply or switch with a node, and repair it at once whenever it fails.</source>
        <translation>Assurez-vous que le serveur de quorum ne partage ni alimentation ni commutateur avec un nœud, et réparez-le sans attendre à chaque panne.</translation>
    </message>
    <message>
        <source>Treat the loss of the quorum server as urgent: until it is back, the failure of one node can stop every guest.</source>
        <translation>Traitez la perte du serveur de quorum comme une urgence&#xa0;: jusqu’à son retour, la panne d’un seul nœud peut arrêter toutes les VM.</translation>
    </message>
    <message>
        <source>Enable fencing for the replicated storage and make the replication link redundant, so that the nodes cannot write separately.</source>
        <translation>Activez le fencing pour le stockage répliqué et doublez le lien de réplication, afin que les nœuds ne puissent pas écrire chacun de leur côté.</translation>
    </message>
    <message>
        <source>Check the replication link and the disks, and consider a redundant link. Without replication, only one node has current data.</source>
        <translation>Vérifiez le lien de réplication et les disques, et envisagez de doubler le lien. Sans réplication, un seul nœud a des données à jour.</translation>
    </message>
    <message>
        <source>Find the error in the guest’s log, and check that its storage, network and memory are available on both nodes.</source>
        <translation>Cherchez l’erreur dans le journal de la VM, et vérifiez que son stockage, son réseau et sa mémoire sont disponibles sur les deux nœuds.</translation>
    </message>
    <message>
        <source>Check the guest’s file systems, and test fencing. Never confirm a fencing manually before the node is known to be off.</source>
        <translation>Vérifiez les systèmes de fichiers de la VM et testez le fencing. N’acquittez jamais un fencing à la main sans avoir constaté que le nœud est éteint.</translation>
    </message>
    <message>
        <source>Fix the gaps that the Failover page lists, then run a drill.</source>
        <translation>Corrigez les points signalés sur la page Bascule, puis lancez un test de bascule.</translation>
    </message>
    <message>
        <source>Check the network and the SSH access between the monitoring machine and the nodes.</source>
        <translation>Vérifiez le réseau et l’accès SSH entre la machine de surveillance et les nœuds.</translation>
    </message>
    <message>
        <source>Migrate the guests to the other node before planned work.</source>
        <translation>Migrez les VM vers l’autre nœud avant une intervention planifiée.</translation>
    </message>
    <message>
        <source>Find the cause in the logs of both nodes and in their BMC event logs, and add it to the incident as a note.</source>
        <translation>Cherchez la cause dans les journaux des deux nœuds et de leurs cartes IPMI, puis consignez-la dans une note de l’incident.</translation>
    </message>
    <message>
        <source>Check the affected guests’ data, and restore what is missing from a backup.</source>
        <translation>Vérifiez les données des VM touchées et restaurez ce qui manque depuis une sauvegarde.</translation>
    </message>
    <message>
        <source>Recovery took longer than predicted for %1. Find the slow step in the timeline, then run a drill.</source>
        <translation>La reprise a été plus longue que prévu pour %1. Repérez l’étape lente dans la chronologie, puis lancez un test de bascule.</translation>
    </message>
    <message>
        <source>This incident was only found afterwards. Run binomectl watch on a machine outside the cluster to be alerted at once.</source>
        <translation>Cet incident n’a été découvert qu’après coup. Lancez binomectl watch sur une machine extérieure au cluster pour être alerté immédiatement.</translation>
    </message>
    <message>
        <source>The incident was reconstructed afterwards from the logs.</source>
        <translation>L’incident a été reconstitué après coup à partir des journaux.</translation>
    </message>
    <message>
        <source>A watcher observed the incident as it happened.</source>
        <translation>Un service de surveillance a observé l’incident en direct.</translation>
    </message>
    <message>
        <source>Binôme observed the incident as it happened.</source>
        <translation>Binôme a observé l’incident en direct.</translation>
    </message>
    <message>
        <source>No data was lost.</source>
        <translation>Aucune donnée n’a été perdue.</translation>
    </message>
    <message>
        <source>Data was lost.</source>
        <translation>Des données ont été perdues.</translation>
    </message>
    <message>
        <source>It is not known whether data was lost.</source>
        <translation>On ne sait pas si des données ont été perdues.</translation>
    </message>
    <message>
        <source>The incident on cluster %1 began on %2 and is still ongoing.</source>
        <translation>L’incident du cluster %1 a commencé le %2 et est toujours en cours.</translation>
    </message>
    <message>
        <source>The incident on cluster %1 began on %2 and lasted %3.</source>
        <translation>L’incident du cluster %1 a commencé le %2 et a duré %3.</translation>
    </message>
    <message numerus="yes">
        <source>It interrupted %n guest(s).</source>
        <translation>
            <numerusform>Il a interrompu %n VM.</numerusform>
            <numerusform>Il a interrompu %n VM.</numerusform>
        </translation>
    </message>
    <message>
        <source>The state of the guests was unknown during that time.</source>
        <translation>L’état des VM était inconnu pendant cette période.</translation>
    </message>
    <message>
        <source>No guest outage was recorded.</source>
        <translation>Aucune coupure de VM n’a été enregistrée.</translation>
    </message>
    <message>
        <source>Report on incident %1, written on %2. Times are in the time zone %3.</source>
        <translation>Rapport de l’incident %1, établi le %2. Fuseau horaire&#xa0;: %3.</translation>
    </message>
    <message>
        <source>Summary</source>
        <translation>Résumé</translation>
    </message>
    <message>
        <source>This was planned work.</source>
        <translation>Il s’agissait d’une intervention planifiée.</translation>
    </message>
    <message>
        <source>Status</source>
        <translation>Statut</translation>
    </message>
    <message>
        <source>Likely cause</source>
        <translation>Cause probable</translation>
    </message>
    <message>
        <source>Longest outage</source>
        <translation>Plus longue coupure</translation>
    </message>
    <message>
        <source>Data lost</source>
        <translation>Perte de données</translation>
    </message>
    <message>
        <source>Impact</source>
        <translation>Impact</translation>
    </message>
    <message>
        <source>Guest</source>
        <translation>VM</translation>
    </message>
    <message>
        <source>Down since</source>
        <translation>Début de la coupure</translation>
    </message>
    <message>
        <source>Running again</source>
        <translation>Reprise</translation>
    </message>
    <message>
        <source>Outage</source>
        <translation>Coupure</translation>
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
        <source>Source</source>
        <translation>Source</translation>
    </message>
    <message>
        <source>What to change</source>
        <translation>Mesures à prendre</translation>
    </message>
    <message>
        <source>No change is recommended.</source>
        <translation>Aucune mesure n’est recommandée.</translation>
    </message>
    <message>
        <source>within the prediction</source>
        <translation>conforme à la prévision</translation>
    </message>
    <message>
        <source>%1 longer</source>
        <translation>%1 de plus</translation>
    </message>
    <message>
        <source>Predicted and measured outages</source>
        <translation>Coupures prévues et mesurées</translation>
    </message>
    <message>
        <source>Predicted</source>
        <translation>Prévue</translation>
    </message>
    <message>
        <source>Measured</source>
        <translation>Mesurée</translation>
    </message>
    <message>
        <source>Difference</source>
        <translation>Écart</translation>
    </message>
    <message>
        <source>No prediction was recorded for this incident.</source>
        <translation>Aucune prévision n’a été enregistrée pour cet incident.</translation>
    </message>
    <message>
        <source>Timeline</source>
        <translation>Chronologie</translation>
    </message>
    <message>
        <source>A measured time was observed or logged. An inferred time was derived from other events.</source>
        <translation>Un instant mesuré a été observé ou journalisé. Un instant déduit a été calculé à partir d’autres événements.</translation>
    </message>
    <message>
        <source>No events were recorded.</source>
        <translation>Aucun événement n’a été enregistré.</translation>
    </message>
    <message>
        <source>Topology</source>
        <translation>Topologie</translation>
    </message>
    <message>
        <source>Before the incident</source>
        <translation>Avant l’incident</translation>
    </message>
    <message>
        <source>During the incident</source>
        <translation>Pendant l’incident</translation>
    </message>
    <message>
        <source>After the incident</source>
        <translation>Après l’incident</translation>
    </message>
    <message>
        <source>Commands run</source>
        <translation>Commandes exécutées</translation>
    </message>
    <message>
        <source>%1, %2: %3</source>
        <translation>%1, %2&#xa0;: %3</translation>
    </message>
    <message>
        <source>No commands were recorded.</source>
        <translation>Aucune commande n’a été enregistrée.</translation>
    </message>
    <message>
        <source>Notes</source>
        <translation>Notes</translation>
    </message>
    <message>
        <source>Note</source>
        <translation>Note</translation>
    </message>
    <message>
        <source>Author</source>
        <translation>Auteur</translation>
    </message>
    <message>
        <source>No notes.</source>
        <translation>Aucune note.</translation>
    </message>
    <message>
        <source>The incident has not been acknowledged.</source>
        <translation>L’incident n’a pas été acquitté.</translation>
    </message>
    <message>
        <source>Acknowledged by %1 on %2.</source>
        <translation>Acquitté par %1 le %2.</translation>
    </message>
    <message>
        <source>Not seen running</source>
        <translation>VM arrêtées ou non localisées</translation>
    </message>
    <message>
        <source>Not observed.</source>
        <translation>Pas d’observation.</translation>
    </message>
    <message>
        <source>Replication</source>
        <translation>Réplication</translation>
    </message>
    <message>
        <source>State</source>
        <translation>État</translation>
    </message>
    <message>
        <source>Cannot read the logs of %1</source>
        <translation>Impossible de lire les journaux de %1</translation>
    </message>
</context>
<context>
    <name>Gui::AboutDialog</name>
    <message>
        <source>this program</source>
        <translation>ce programme</translation>
    </message>
    <message>
        <source>user interface, files, network and audit log storage</source>
        <translation>interface, fichiers, réseau et stockage du journal d’audit</translation>
    </message>
    <message>
        <source>SSH to the machines</source>
        <translation>accès SSH aux machines</translation>
    </message>
    <message>
        <source>SSH and IPMI cryptography</source>
        <translation>cryptographie de SSH et d’IPMI</translation>
    </message>
    <message>
        <source>audit log and history files</source>
        <translation>fichiers du journal d’audit et de l’historique</translation>
    </message>
    <message>
        <source>configuration editor</source>
        <translation>éditeur de configuration</translation>
    </message>
    <message>
        <source>graphs</source>
        <translation>graphiques</translation>
    </message>
    <message>
        <source>passwords in the system&apos;s keychain (not on Windows)</source>
        <translation>mots de passe dans le trousseau du système (hors Windows)</translation>
    </message>
    <message>
        <source>error handling</source>
        <translation>gestion des erreurs</translation>
    </message>
    <message>
        <source>About Binôme</source>
        <translation>À propos de Binôme</translation>
    </message>
    <message>
        <source>Components</source>
        <translation>Composants</translation>
    </message>
    <message>
        <source>Licence text</source>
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
Free software under the GNU GPL, version 3 or later. It checks for updates only on request and sends no usage data.</source>
        <translation>Binôme %1
Console pour les clusters haute disponibilité à deux nœuds.
Logiciel libre sous GNU GPL, version 3 ou ultérieure. Il ne recherche de mises à jour que sur demande et n’envoie aucune donnée d’utilisation.</translation>
    </message>
    <message>
        <source>part of Qt, bundled in the Windows version</source>
        <translation>partie de Qt, incluse dans la version Windows</translation>
    </message>
    <message>
        <source>Third-party code in Qt</source>
        <translation>Code tiers inclus dans Qt</translation>
    </message>
    <message>
        <source>startup, files and threads in the Windows version</source>
        <translation>démarrage, fichiers et threads de la version Windows</translation>
    </message>
    <message>
        <source>BMC access over IPMI</source>
        <translation>accès aux cartes IPMI</translation>
    </message>
</context>
<context>
    <name>Gui::ActionCenter</name>
    <message>
        <source>No cluster is open.</source>
        <translation>Aucun cluster n’est ouvert.</translation>
    </message>
    <message>
        <source>An action is running</source>
        <translation>Une action est en cours</translation>
    </message>
    <message>
        <source>“%1” is not finished.</source>
        <translation>L’action «&#xa0;%1&#xa0;» n’est pas terminée.</translation>
    </message>
    <message>
        <source>Stay</source>
        <translation>Rester</translation>
    </message>
    <message>
        <source>This cluster is not live and cannot be changed.</source>
        <translation>Ce cluster n’est pas supervisé en temps réel et ne peut pas être modifié.</translation>
    </message>
    <message>
        <source>Your role is read-only. Choose another role in the Actions menu.</source>
        <translation>Vous êtes en lecture seule. Choisissez un autre rôle dans le menu Actions.</translation>
    </message>
    <message>
        <source>Commands already sent will keep running, but the remaining steps will not run. The task bar will show the result when you open the cluster again.</source>
        <translation>Les commandes déjà envoyées se poursuivent, mais les étapes restantes ne seront pas exécutées. La barre des tâches affichera le résultat à la prochaine ouverture du cluster.</translation>
    </message>
    <message>
        <source>Leave anyway</source>
        <translation>Quitter quand même</translation>
    </message>
</context>
<context>
    <name>Gui::ActionFindings</name>
    <message>
        <source>%1: %2</source>
        <translation>%1&#xa0;: %2</translation>
    </message>
    <message>
        <source>new or changed</source>
        <translation>nouveau ou modifié</translation>
    </message>
    <message>
        <source>Pre-checks passed</source>
        <translation>Contrôles préalables réussis</translation>
    </message>
    <message>
        <source>Removed: %1</source>
        <translation>Retiré&#xa0;: %1</translation>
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
        <translation>Sélectionnez d’abord une VM.</translation>
    </message>
    <message>
        <source>Select a node first.</source>
        <translation>Sélectionnez d’abord un nœud.</translation>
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
        <source>No disconnected DRBD resource was found.</source>
        <translation>Aucune ressource DRBD déconnectée n’a été détectée.</translation>
    </message>
</context>
<context>
    <name>Gui::ActionOutput</name>
    <message>
        <source>Command output</source>
        <translation>Sortie des commandes</translation>
    </message>
</context>
<context>
    <name>Gui::ActionSheet</name>
    <message>
        <source>Copy</source>
        <translation>Copier</translation>
    </message>
    <message>
        <source>This plan can no longer be confirmed.</source>
        <translation>Ce plan ne peut plus être confirmé.</translation>
    </message>
    <message>
        <source>Simulating the change…</source>
        <translation>Simulation de la modification…</translation>
    </message>
    <message>
        <source>Review the new plan before you confirm.</source>
        <translation>Relisez le nouveau plan avant de confirmer.</translation>
    </message>
    <message>
        <source>Cluster %1</source>
        <translation>Cluster %1</translation>
    </message>
    <message>
        <source>Confirm</source>
        <translation>Confirmer</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Annuler</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>Fermer</translation>
    </message>
    <message>
        <source>The action continues if you close this panel.</source>
        <translation>L’action se poursuit si vous fermez ce volet.</translation>
    </message>
    <message>
        <source>Show the new plan</source>
        <translation>Afficher le nouveau plan</translation>
    </message>
    <message>
        <source>This plan is out of date</source>
        <translation>Ce plan n’est plus à jour</translation>
    </message>
    <message>
        <source>The cluster has changed since the plan was made.</source>
        <translation>L’état du cluster a changé depuis le calcul du plan.</translation>
    </message>
    <message>
        <source>The plan changed: nothing was sent</source>
        <translation>Le plan a changé&#xa0;: rien n’a été envoyé</translation>
    </message>
    <message>
        <source>Review the marked changes, then confirm again.</source>
        <translation>Relisez les changements signalés, puis confirmez à nouveau.</translation>
    </message>
    <message>
        <source>Plan again</source>
        <translation>Recalculer</translation>
    </message>
    <message>
        <source>This action is blocked.</source>
        <translation>Cette action est bloquée.</translation>
    </message>
    <message>
        <source>Checking the machines…</source>
        <translation>Vérification des machines…</translation>
    </message>
    <message>
        <source>Still stopped after this action: %1.</source>
        <translation>Toujours à l’arrêt après cette action&#xa0;: %1.</translation>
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
        <source>Removed: %1</source>
        <translation>Retiré&#xa0;: %1</translation>
    </message>
</context>
<context>
    <name>Gui::ActionText</name>
    <message>
        <source>step %1, %2</source>
        <translation>étape&#xa0;%1,&#xa0;%2</translation>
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
        <source>Refused: nothing was sent</source>
        <translation>Refusé&#xa0;: rien n’a été envoyé</translation>
    </message>
    <message>
        <source>Done and verified</source>
        <translation>Terminé et vérifié</translation>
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
        <translation>Saisissez d’abord «&#xa0;%1&#xa0;».</translation>
    </message>
    <message>
        <source>Done — %1</source>
        <translation>Terminé — %1</translation>
    </message>
    <message>
        <source>The text does not match “%1”.</source>
        <translation>Le texte saisi ne correspond pas à «&#xa0;%1&#xa0;».</translation>
    </message>
    <message>
        <source>This action overrides a blocker. Enter a reason.</source>
        <translation>Cette action contourne un blocage. Indiquez un motif.</translation>
    </message>
    <message>
        <source>Completed steps (not rolled back): %1</source>
        <translation>Étapes terminées (non annulées)&#xa0;: %1</translation>
    </message>
    <message>
        <source>Machines: %1</source>
        <translation>Machines&#xa0;: %1</translation>
    </message>
    <message>
        <source>; </source>
        <translation>&#xa0;; </translation>
    </message>
    <message>
        <source>Point of no return</source>
        <translation>Point de non-retour</translation>
    </message>
    <message>
        <source>skipped</source>
        <translation>non exécuté</translation>
    </message>
    <message>
        <source>%1 (timeout %2)</source>
        <translation>%1 (délai maximal&#xa0;: %2)</translation>
    </message>
    <message>
        <source>result unknown</source>
        <translation>résultat inconnu</translation>
    </message>
    <message>
        <source>Cancelled</source>
        <translation>Annulé</translation>
    </message>
    <message>
        <source>Cancelled at %1</source>
        <translation>Annulé&#xa0;: %1</translation>
    </message>
    <message>
        <source>Result unknown</source>
        <translation>Résultat inconnu</translation>
    </message>
    <message>
        <source>The cluster was checked after the last step.</source>
        <translation>L’état du cluster a été vérifié après la dernière étape.</translation>
    </message>
    <message>
        <source>The commands were sent and will not be retried</source>
        <translation>Les commandes ont été envoyées et ne seront pas relancées</translation>
    </message>
    <message>
        <source>Check the output and %1 before you try again</source>
        <translation>Vérifiez la sortie et %1 avant de réessayer</translation>
    </message>
    <message>
        <source>The last command may have run. Check %1</source>
        <translation>La dernière commande a peut-être été exécutée. Vérifiez %1</translation>
    </message>
</context>
<context>
    <name>Gui::Application</name>
    <message>
        <source>Binôme quit unexpectedly during the last session. A crash report was saved to %1. The report contains no passwords and has not been sent.</source>
        <translation>Binôme s’est arrêté de façon inattendue lors de la dernière session. Un rapport de plantage a été enregistré dans %1. Il ne contient aucun mot de passe et n’a pas été envoyé.</translation>
    </message>
    <message>
        <source>View report</source>
        <translation>Voir le rapport</translation>
    </message>
    <message>
        <source>Binôme is already running. Switching to its window.</source>
        <translation>Binôme est déjà lancé. Sa fenêtre passe au premier plan.</translation>
    </message>
</context>
<context>
    <name>Gui::ApprovalFields</name>
    <message>
        <source>This cannot be undone. Type “%1” to confirm.</source>
        <translation>Action irréversible. Saisissez «&#xa0;%1&#xa0;» pour confirmer.</translation>
    </message>
    <message>
        <source>Reason for the audit log (required)</source>
        <translation>Motif pour le journal d’audit (obligatoire)</translation>
    </message>
    <message>
        <source>Reason for the audit log (optional)</source>
        <translation>Motif pour le journal d’audit (facultatif)</translation>
    </message>
</context>
<context>
    <name>Gui::BmcView</name>
    <message>
        <source>no thresholds</source>
        <translation>sans seuils</translation>
    </message>
    <message>
        <source>normal</source>
        <translation>normal</translation>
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
        <source>%1 after BMC startup</source>
        <translation>%1 après le démarrage de la carte IPMI</translation>
    </message>
    <message>
        <source>Querying the BMC…</source>
        <translation>Interrogation de la carte IPMI…</translation>
    </message>
    <message>
        <source>Some data could not be read: %1</source>
        <translation>Certaines données n’ont pas pu être lues&#xa0;: %1</translation>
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
        <source>Reload</source>
        <translation>Recharger</translation>
    </message>
    <message>
        <source>Copy</source>
        <translation>Copier</translation>
    </message>
    <message>
        <source>Sensors read: %1, events read: %2</source>
        <translation>Capteurs lus&#xa0;: %1, événements lus&#xa0;: %2</translation>
    </message>
    <message>
        <source>%1 of %2 events read. Times come from the BMC&apos;s clock.</source>
        <translation>Événements lus&#xa0;: %1 sur %2. Les heures sont celles de la carte IPMI.</translation>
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
        <source>Requested: %1</source>
        <translation>Demandé&#xa0;: %1</translation>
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
            <numerusform>Quorum atteint, %1 sur %n vote</numerusform>
            <numerusform>Quorum atteint, %1 sur %n votes</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>No quorum, %1 of %n vote(s)</source>
        <translation>
            <numerusform>Sans quorum, %1 sur %n vote</numerusform>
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
        <source>Power state unknown</source>
        <translation>État d’alimentation inconnu</translation>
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
        <source>No BMC data</source>
        <translation>Aucune donnée IPMI</translation>
    </message>
    <message>
        <source>Conflicting BMC readings</source>
        <translation>États IPMI contradictoires</translation>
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
        <translation>État d’alimentation inconnu</translation>
    </message>
    <message>
        <source>Powered on</source>
        <translation>Sous tension</translation>
    </message>
</context>
<context>
    <name>Gui::ClusterDialog</name>
    <message>
        <source>Discovering the cluster from %1 (port %2)… %3</source>
        <translation>Lecture de la configuration du cluster sur %1 (port %2)… %3</translation>
    </message>
    <message>
        <source>Add a cluster</source>
        <translation>Ajouter un cluster</translation>
    </message>
    <message>
        <source>Connect to one node</source>
        <translation>Se connecter à un nœud</translation>
    </message>
    <message>
        <source>Binôme discovers the other node, the quorum server and the BMCs from this node. Nothing is modified.</source>
        <translation>Binôme détecte l’autre nœud, le serveur de quorum et les cartes IPMI à partir de ce nœud. Rien n’est modifié.</translation>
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
        <source>My r&amp;ole</source>
        <translation>Mon rô&amp;le</translation>
    </message>
    <message>
        <source>Read-only: cannot run actions</source>
        <translation>Lecture seule&#xa0;: aucune action possible</translation>
    </message>
    <message>
        <source>Operator: can run actions</source>
        <translation>Opérateur&#xa0;: peut exécuter des actions</translation>
    </message>
    <message>
        <source>A cluster named %1 already exists.</source>
        <translation>Un cluster nommé %1 existe déjà.</translation>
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
        <source>Edit cluster</source>
        <translation>Modifier le cluster</translation>
    </message>
    <message>
        <source>Connection settings of %1</source>
        <translation>Paramètres de connexion de %1</translation>
    </message>
    <message>
        <source>The cluster itself is not changed. If it is open, Binôme reconnects.</source>
        <translation>Le cluster lui-même n’est pas modifié. S’il est ouvert, Binôme se reconnecte.</translation>
    </message>
    <message>
        <source>Save</source>
        <translation>Enregistrer</translation>
    </message>
    <message>
        <source>The audit log and the graphs are stored under this name.</source>
        <translation>Le journal d’audit et les graphiques sont conservés sous ce nom.</translation>
    </message>
    <message>
        <source>Query the &amp;BMCs from this computer</source>
        <translation>Interroger les cartes &amp;IPMI depuis ce poste</translation>
    </message>
    <message>
        <source>Turn this off if this computer cannot reach the BMC network. The nodes will query the BMCs instead.</source>
        <translation>Décochez cette option si ce poste n’a pas accès au réseau des cartes IPMI. Ce sont alors les nœuds qui les interrogent.</translation>
    </message>
    <message>
        <source>Connect</source>
        <translation>Se connecter</translation>
    </message>
    <message>
        <source>Administrator: can also override a blocker, with a reason</source>
        <translation>Administrateur&#xa0;: peut aussi passer outre un blocage, avec un motif</translation>
    </message>
    <message>
        <source>Replacing that cluster will delete its connection settings. If you are adding a different cluster, choose another name.</source>
        <translation>Si vous le remplacez, ses paramètres de connexion seront supprimés. S’il s’agit d’un autre cluster, choisissez un autre nom.</translation>
    </message>
    <message>
        <source>Machines found</source>
        <translation>Machines détectées</translation>
    </message>
    <message>
        <source>Review these settings before Binôme connects to each machine. Nothing was changed on the cluster.</source>
        <translation>Vérifiez ces paramètres avant la connexion à chaque machine. Rien n’a été modifié sur le cluster.</translation>
    </message>
    <message>
        <source>Enter an address.</source>
        <translation>Saisissez une adresse.</translation>
    </message>
    <message>
        <source>Enter a user name.</source>
        <translation>Saisissez un nom d’utilisateur.</translation>
    </message>
    <message>
        <source>Enter a name.</source>
        <translation>Saisissez un nom.</translation>
    </message>
    <message>
        <source>Connect to the second server</source>
        <translation>Connexion au second serveur</translation>
    </message>
    <message>
        <source>%1 is not in a cluster. To set one up, enter the address of the second server. Nothing is modified yet.</source>
        <translation>%1 ne fait partie d’aucun cluster. Pour en créer un, saisissez l’adresse du second serveur. Rien n’est modifié pour l’instant.</translation>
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
        <source>Matching commands</source>
        <translation>Commandes correspondantes</translation>
    </message>
</context>
<context>
    <name>Gui::ConfActivation</name>
    <message>
        <source>%1 has not been read yet.</source>
        <translation>%1 n’a pas encore été lu.</translation>
    </message>
    <message>
        <source>Actions are not available in a recording.</source>
        <translation>Les actions ne sont pas disponibles dans un enregistrement.</translation>
    </message>
    <message>
        <source>This file cannot be edited here.</source>
        <translation>Ce fichier ne peut pas être modifié ici.</translation>
    </message>
    <message>
        <source>The file changed on the cluster after it was opened. Review those changes first.</source>
        <translation>Le fichier a changé sur le cluster depuis son ouverture. Examinez d’abord ces modifications.</translation>
    </message>
    <message>
        <source>No node is known to have quorum, so /etc/pve is read-only.</source>
        <translation>Aucun nœud ne signale de quorum&#xa0;: /etc/pve est donc en lecture seule.</translation>
    </message>
    <message>
        <source>A node has quorum, or no node is reachable.</source>
        <translation>Un nœud a le quorum, ou aucun nœud n’est joignable.</translation>
    </message>
    <message>
        <source>There are no changes.</source>
        <translation>Aucune modification.</translation>
    </message>
</context>
<context>
    <name>Gui::ConfChanges</name>
    <message>
        <source>Changes</source>
        <translation>Modifications</translation>
    </message>
    <message>
        <source>Line by line</source>
        <translation>Ligne par ligne</translation>
    </message>
    <message>
        <source>One version is not well-formed, so only the lines are compared.</source>
        <translation>Une des versions est mal formée&#xa0;: seules les lignes sont comparées.</translation>
    </message>
    <message>
        <source>No change affects the cluster.</source>
        <translation>Aucune modification n’a d’effet sur le cluster.</translation>
    </message>
    <message>
        <source>No differences.</source>
        <translation>Aucune différence.</translation>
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
        <source>my draft</source>
        <translation>mon brouillon</translation>
    </message>
    <message>
        <source>original</source>
        <translation>version d’origine</translation>
    </message>
    <message>
        <source>cluster version</source>
        <translation>version du cluster</translation>
    </message>
    <message>
        <source>Nothing to compare yet.</source>
        <translation>Rien à comparer pour l’instant.</translation>
    </message>
    <message>
        <source>identical</source>
        <translation>identiques</translation>
    </message>
    <message numerus="yes">
        <source>%n line(s) differ</source>
        <translation>
            <numerusform>%n ligne diffère</numerusform>
            <numerusform>%n lignes diffèrent</numerusform>
        </translation>
    </message>
    <message>
        <source>no conflict</source>
        <translation>aucun conflit</translation>
    </message>
    <message numerus="yes">
        <source>%n in conflict</source>
        <translation>
            <numerusform>dont %n en conflit</numerusform>
            <numerusform>dont %n en conflit</numerusform>
        </translation>
    </message>
    <message>
        <source>one version is not well-formed, so the settings cannot be compared</source>
        <translation>une des versions est mal formée&#xa0;: les paramètres ne peuvent pas être comparés</translation>
    </message>
    <message>
        <source>same settings</source>
        <translation>mêmes paramètres</translation>
    </message>
    <message numerus="yes">
        <source>%n setting(s) changed</source>
        <translation>
            <numerusform>%n paramètre modifié</numerusform>
            <numerusform>%n paramètres modifiés</numerusform>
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
        <translation>Version cible</translation>
    </message>
    <message>
        <source>Side by side</source>
        <translation>Côte à côte</translation>
    </message>
    <message>
        <source>Unified</source>
        <translation>Unifié</translation>
    </message>
    <message>
        <source>Settings</source>
        <translation>Paramètres</translation>
    </message>
    <message>
        <source>Draft and cluster version</source>
        <translation>Brouillon et version du cluster</translation>
    </message>
    <message>
        <source>Differences by line</source>
        <translation>Différences par ligne</translation>
    </message>
</context>
<context>
    <name>Gui::ConfDiffModel</name>
    <message numerus="yes">
        <source>%n unchanged line(s)</source>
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
        <translation>Modifications non activées</translation>
    </message>
    <message>
        <source>If you close now, your changes to the configuration of %1 will be lost.</source>
        <translation>Si vous fermez, vos modifications de la configuration de %1 seront perdues.</translation>
    </message>
    <message>
        <source>The draft may contain passwords, so it is not saved to disk. Activate it to keep the changes.</source>
        <translation>Le brouillon peut contenir des mots de passe&#xa0;: il n’est pas enregistré sur le disque. Activez-le pour conserver les modifications.</translation>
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
            <numerusform>%n remplacement</numerusform>
            <numerusform>%n remplacements</numerusform>
        </translation>
    </message>
    <message>
        <source>Find</source>
        <translation>Rechercher</translation>
    </message>
    <message>
        <source>Replace with</source>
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
        <source>No problems</source>
        <translation>Aucun problème</translation>
    </message>
    <message>
        <source>Source: %1</source>
        <translation>Source&#xa0;:&#xa0;%1</translation>
    </message>
    <message>
        <source>Check results</source>
        <translation>Résultats des contrôles</translation>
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
        <source>The file is not well-formed. Fix it in the text editor first.</source>
        <translation>Le fichier est mal formé. Corrigez-le d’abord dans l’éditeur de texte.</translation>
    </message>
    <message>
        <source>Remove</source>
        <translation>Retirer</translation>
    </message>
    <message>
        <source>Remove %1</source>
        <translation>Retirer %1</translation>
    </message>
    <message>
        <source>Cluster</source>
        <translation>Cluster</translation>
    </message>
    <message>
        <source>Set the token timeout</source>
        <translation>Définir le délai du token</translation>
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
        <source>None. Use the recipe to add one safely.</source>
        <translation>Aucun. Utilisez le modèle correspondant pour en ajouter un en toute sécurité.</translation>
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
        <source>The form is limited to %1 elements. Use the text editor.</source>
        <translation>Le formulaire est limité à %1 éléments. Utilisez l’éditeur de texte.</translation>
    </message>
</context>
<context>
    <name>Gui::ConfHistoryPage</name>
    <message>
        <source>committed</source>
        <translation>validée</translation>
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
        <source>not in use</source>
        <translation>non utilisée</translation>
    </message>
    <message>
        <source>%1 on %2, %3: %4</source>
        <translation>%1 sur %2, %3&#xa0;: %4</translation>
    </message>
    <message>
        <source>outside Binôme</source>
        <translation>hors de Binôme</translation>
    </message>
    <message>
        <source>%1, not well-formed</source>
        <translation>%1, mal formée</translation>
    </message>
    <message>
        <source>Compare both</source>
        <translation>Comparer les deux versions</translation>
    </message>
    <message>
        <source>Compare with the draft</source>
        <translation>Comparer au brouillon</translation>
    </message>
    <message>
        <source>Select one version.</source>
        <translation>Sélectionnez une version.</translation>
    </message>
    <message>
        <source>Loads this version into the editor with the next version number. Nothing is sent until you confirm the plan</source>
        <translation>Charge cette version dans l’éditeur avec le numéro suivant. Rien n’est envoyé avant la confirmation du plan</translation>
    </message>
    <message>
        <source>No version has been recorded yet.</source>
        <translation>Aucune version n’est encore enregistrée.</translation>
    </message>
    <message>
        <source>All recorded versions, stored on this workstation without passwords.</source>
        <translation>Toutes les versions enregistrées, conservées sur ce poste sans les mots de passe.</translation>
    </message>
    <message>
        <source>Restore…</source>
        <translation>Restaurer…</translation>
    </message>
    <message>
        <source>Version</source>
        <translation>Version</translation>
    </message>
    <message>
        <source>First seen</source>
        <translation>Détectée le</translation>
    </message>
    <message>
        <source>Now</source>
        <translation>État actuel</translation>
    </message>
    <message>
        <source>Activated by</source>
        <translation>Activée par</translation>
    </message>
    <message>
        <source>Configuration versions</source>
        <translation>Versions de la configuration</translation>
    </message>
    <message>
        <source>read by the daemon</source>
        <translation>chargée par le démon</translation>
    </message>
    <message>
        <source>This version is not well-formed: no node would start with it.</source>
        <translation>Cette version est mal formée&#xa0;: aucun nœud ne pourrait démarrer avec cette configuration.</translation>
    </message>
</context>
<context>
    <name>Gui::ConfMeaning</name>
    <message>
        <source>Changed settings</source>
        <translation>Paramètres modifiés</translation>
    </message>
    <message>
        <source>Change</source>
        <translation>Modification</translation>
    </message>
    <message>
        <source>Takes effect</source>
        <translation>Prise d’effet</translation>
    </message>
</context>
<context>
    <name>Gui::ConfNotice</name>
    <message>
        <source>Load cluster version</source>
        <translation>Charger la version du cluster</translation>
    </message>
    <message>
        <source>Replaces your draft. Use Undo to restore the draft</source>
        <translation>Remplace votre brouillon. La commande Annuler le rétablit</translation>
    </message>
    <message>
        <source>Rescue…</source>
        <translation>Secours…</translation>
    </message>
    <message>
        <source>Shows the plan before anything is sent</source>
        <translation>Affiche le plan avant tout envoi</translation>
    </message>
    <message>
        <source>%2 has changed on %1 since you opened it</source>
        <translation>%2 a changé sur %1 depuis son ouverture</translation>
    </message>
    <message>
        <source>Your draft is kept, but cannot be activated until the changes are merged.</source>
        <translation>Votre brouillon est conservé, mais ne peut pas être activé avant la fusion des modifications.</translation>
    </message>
    <message>
        <source>No quorum: activation is not possible</source>
        <translation>Sans quorum&#xa0;: activation impossible</translation>
    </message>
    <message>
        <source>Use Rescue to correct the file without quorum.</source>
        <translation>Utilisez la procédure de secours pour corriger le fichier sans quorum.</translation>
    </message>
    <message>
        <source>Read-only: a recording contains no passwords.</source>
        <translation>Lecture seule&#xa0;: un enregistrement ne contient pas les mots de passe.</translation>
    </message>
    <message>
        <source>Read-only: the file contains characters that cannot be displayed.</source>
        <translation>Lecture seule&#xa0;: le fichier contient des caractères non affichables.</translation>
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
        <source>the draft</source>
        <translation>le brouillon</translation>
    </message>
    <message>
        <source>committed on %1</source>
        <translation>validé sur %1</translation>
    </message>
    <message>
        <source>pending on %1</source>
        <translation>en attente sur %1</translation>
    </message>
    <message>
        <source>version %1, first seen %2</source>
        <translation>version %1, détectée le %2</translation>
    </message>
    <message>
        <source>A recording has no configuration history.</source>
        <translation>Un enregistrement ne contient pas l’historique de la configuration.</translation>
    </message>
    <message>
        <source>read by the daemon on %1</source>
        <translation>chargé par le démon sur %1</translation>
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
        <translation>Rechercher</translation>
    </message>
    <message>
        <source>Find and replace in the text (Ctrl+F)</source>
        <translation>Rechercher et remplacer dans le texte (Ctrl+F)</translation>
    </message>
    <message>
        <source>Version</source>
        <translation>Version</translation>
    </message>
    <message>
        <source>Passwords are masked on screen and in the clipboard until you show them</source>
        <translation>Les mots de passe sont masqués, y compris dans le presse-papiers, tant que vous ne les affichez pas</translation>
    </message>
    <message>
        <source>Reload</source>
        <translation>Recharger</translation>
    </message>
    <message>
        <source>Activate…</source>
        <translation>Activer…</translation>
    </message>
    <message>
        <source>Shows the plan before anything is sent</source>
        <translation>Affiche le plan avant tout envoi</translation>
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
        <source>Earlier versions are stored without passwords, and the passwords below are no longer on any node. The values you enter are only inserted into the draft.</source>
        <translation>Les versions antérieures sont conservées sans mots de passe, et ceux ci-dessous ne figurent plus sur aucun nœud. Les valeurs saisies sont uniquement insérées dans le brouillon.</translation>
    </message>
    <message>
        <source>Insert</source>
        <translation>Insérer</translation>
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
        <translation>Modèles</translation>
    </message>
    <message>
        <source>Common configuration changes, each with a preview</source>
        <translation>Modifications courantes de la configuration, chacune avec un aperçu</translation>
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
        <source>BMC address of %1</source>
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
        <source>Disk label (mkqdisk -l)</source>
        <translation>Label du disque (mkqdisk -l)</translation>
    </message>
    <message>
        <source>Token timeout</source>
        <translation>Délai du token</translation>
    </message>
    <message>
        <source>Only the qdiskd master gets the vote (master_wins)</source>
        <translation>Seul le maître qdiskd reçoit le vote (master_wins)</translation>
    </message>
    <message>
        <source>Guest ID</source>
        <translation>Identifiant de la VM</translation>
    </message>
    <message>
        <source>Node hosting the guests</source>
        <translation>Nœud hébergeant les VM</translation>
    </message>
    <message>
        <source>Fence delay</source>
        <translation>Délai avant fencing</translation>
    </message>
    <message>
        <source>PDU %1: name</source>
        <translation>PDU %1&#xa0;: nom</translation>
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
        <source>PDU fence agent</source>
        <translation>Agent de fencing des PDU</translation>
    </message>
    <message>
        <source>Set up BMC fencing…</source>
        <translation>Configurer le fencing par carte IPMI…</translation>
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
        <source>Remove a guest from HA…</source>
        <translation>Retirer une VM de la HA…</translation>
    </message>
    <message>
        <source>Add a fence delay…</source>
        <translation>Ajouter un délai avant fencing…</translation>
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
        <source>Link number</source>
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
        <source>Add a quorum server…</source>
        <translation>Ajouter un serveur de quorum…</translation>
    </message>
    <message>
        <source>Remove the quorum server…</source>
        <translation>Retirer le serveur de quorum…</translation>
    </message>
    <message>
        <source>Choose the tie-breaker node…</source>
        <translation>Choisir le nœud prioritaire (tie-breaker)…</translation>
    </message>
    <message>
        <source>Increase the token timeout…</source>
        <translation>Augmenter le délai du token…</translation>
    </message>
    <message>
        <source>Remove a link or change its addresses…</source>
        <translation>Retirer un lien ou changer ses adresses…</translation>
    </message>
</context>
<context>
    <name>Gui::ConfReview</name>
    <message>
        <source>Changes to activate</source>
        <translation>Modifications à activer</translation>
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
        <source>Quorum disk timing</source>
        <translation>Délais du disque de quorum</translation>
    </message>
    <message>
        <source>A node is declared dead after %1, a master is elected after %2, and quorum is reported after %3. The token timeout is %4.</source>
        <translation>Un nœud est déclaré défaillant après %1, un maître est élu après %2 et le quorum est annoncé après %3. Le délai du token est de %4.</translation>
    </message>
    <message>
        <source>%1 Too short: qdiskd does not start below %2.</source>
        <translation>%1 Trop court&#xa0;: qdiskd ne démarre pas en dessous de&#xa0;%2.</translation>
    </message>
    <message>
        <source>dead %1</source>
        <translation>panne %1</translation>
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
    <message>
        <source>%1 The margin is small: the timeout should exceed %2.</source>
        <translation>%1 La marge est faible&#xa0;: le délai devrait dépasser %2.</translation>
    </message>
    <message>
        <source>%1 The timeout is sufficient.</source>
        <translation>%1 Ce délai est suffisant.</translation>
    </message>
</context>
<context>
    <name>Gui::ConnectionBar</name>
    <message numerus="yes">
        <source>%1 of %n machine(s) connected</source>
        <translation>
            <numerusform>Machine connectée&#xa0;: %1 sur %n</numerusform>
            <numerusform>Machines connectées&#xa0;: %1 sur %n</numerusform>
        </translation>
    </message>
    <message>
        <source>clock skew under %1</source>
        <translation>écart d’horloge ≤ %1</translation>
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
        <source>Console address</source>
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
        <translation>Afficher</translation>
    </message>
    <message>
        <source>Show the password</source>
        <translation>Afficher le mot de passe</translation>
    </message>
    <message>
        <source>Close the console</source>
        <translation>Fermer la console</translation>
    </message>
    <message>
        <source>The console accepts one connection. The viewer must send the password within 30 seconds.</source>
        <translation>La console accepte une seule connexion. Le client doit envoyer le mot de passe dans les 30 secondes.</translation>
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
        <translation>En attente du client %1.</translation>
    </message>
    <message>
        <source>No VNC viewer was found on this computer: install %1, or point any viewer to this address.</source>
        <translation>Aucun client VNC n’a été trouvé sur ce poste. Installez %1, ou connectez un autre client à cette adresse.</translation>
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
        <source>Left to sync</source>
        <translation>Reste à synchroniser</translation>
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
        <translation>Aucune donnée sur cette période. Les mesures ne sont enregistrées que lorsque le cluster est ouvert.</translation>
    </message>
    <message>
        <source>Graph</source>
        <translation>Graphique</translation>
    </message>
    <message>
        <source>Use the arrow keys to pan, + and - to zoom, and End to return to the current time.</source>
        <translation>Utilisez les flèches pour déplacer la vue, + et - pour zoomer, et Fin pour revenir à l’instant présent.</translation>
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
        <translation>Resync. en cours</translation>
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
        <translation>Fencing opérationnel</translation>
    </message>
    <message>
        <source>Fencing paths down</source>
        <translation>Fencing impossible</translation>
    </message>
    <message>
        <source>BMCs reachable</source>
        <translation>IPMI joignable</translation>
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
        <translation>Resync. en pause</translation>
    </message>
    <message>
        <source>Resync stalled</source>
        <translation>Resync. bloquée</translation>
    </message>
    <message>
        <source>Resync to %1</source>
        <translation>Resync. vers %1</translation>
    </message>
    <message>
        <source>Resync to %1, %2</source>
        <translation>Resync. vers %1, %2</translation>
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
        <source>Now</source>
        <translation>Maintenant</translation>
    </message>
    <message>
        <source>After</source>
        <translation>Après</translation>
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
        <source>Both nodes were Primary while disconnected, so both are now StandAlone. For each resource, discard the copy on the node where no guest was running.</source>
        <translation>Les deux nœuds étaient Primary pendant la déconnexion&#xa0;: ils sont maintenant StandAlone. Pour chaque ressource, écrasez la copie du nœud où aucune VM n’était en marche.</translation>
    </message>
    <message>
        <source>r1: the guests were on node1, so discard node2&apos;s copy.</source>
        <translation>r1&#xa0;: les VM étaient sur node1&#xa0;; écrasez donc la copie de node2.</translation>
    </message>
    <message>
        <source>Reconnect the node whose data is kept.</source>
        <translation>Reconnectez le nœud dont la copie est conservée.</translation>
    </message>
    <message>
        <source>r2: the guests were on node2, so discard node1&apos;s copy.</source>
        <translation>r2&#xa0;: les VM étaient sur node2&#xa0;; écrasez donc la copie de node1.</translation>
    </message>
    <message>
        <source>When both sides report UpToDate/UpToDate, make both Primary again.</source>
        <translation>Quand les deux nœuds indiquent UpToDate/UpToDate, repassez-les en Primary.</translation>
    </message>
    <message>
        <source>Do the same on the other node.</source>
        <translation>Faites de même sur l’autre nœud.</translation>
    </message>
    <message>
        <source>Check the state that each node reports for the replication links.</source>
        <translation>Vérifiez l’état des liens de réplication sur chaque nœud.</translation>
    </message>
    <message>
        <source>Replication cable unplugged</source>
        <translation>Câble de réplication débranché</translation>
    </message>
    <message>
        <source>The cable between the nodes is unplugged while both sides are Primary. Resynchronize r1 and r2 without stopping a guest.</source>
        <translation>Le câble entre les nœuds est débranché alors que tous deux sont Primary. Resynchronisez r1 et r2 sans arrêter de VM.</translation>
    </message>
    <message>
        <source>The cable is plugged in</source>
        <translation>Le câble est branché</translation>
    </message>
    <message>
        <source>All guests are running</source>
        <translation>Toutes les VM sont en marche</translation>
    </message>
    <message>
        <source>Both copies are connected and up to date</source>
        <translation>Les deux copies sont connectées et à jour</translation>
    </message>
    <message>
        <source>Both sides are Primary</source>
        <translation>Les deux nœuds sont Primary</translation>
    </message>
    <message>
        <source>Binôme shows the data in sync</source>
        <translation>Binôme indique des données synchronisées</translation>
    </message>
    <message>
        <source>Power loss on a node</source>
        <translation>Coupure de courant sur un nœud</translation>
    </message>
    <message>
        <source>node1 loses its only power supply, and its BMC with it. Fencing cannot confirm that it is off, so its guests do not restart. Get guest 100 running on node2.</source>
        <translation>node1 perd son unique alimentation, ce qui éteint aussi sa carte IPMI. Le fencing ne peut pas confirmer son arrêt&#xa0;: ses VM ne redémarrent pas. Remettez la VM 100 en service sur node2.</translation>
    </message>
    <message>
        <source>node2 detects the failure after the token timeout of 54 seconds, then keeps retrying the unpowered BMC.</source>
        <translation>node2 détecte la panne après le délai du token (54 secondes), puis interroge en boucle la carte IPMI hors tension.</translation>
    </message>
    <message>
        <source>Which node is node2 waiting to fence?</source>
        <translation>Quel nœud est en attente de fencing sur node2&#xa0;?</translation>
    </message>
    <message>
        <source>Check in person that node1 has no power. If it is still running, both nodes will write to the same disks.</source>
        <translation>Vérifiez sur place que node1 est hors tension. S’il fonctionne encore, les deux nœuds écriront sur les mêmes disques.</translation>
    </message>
    <message>
        <source>Acknowledge the fencing manually on node2.</source>
        <translation>Acquittez manuellement le fencing sur node2.</translation>
    </message>
    <message>
        <source>rgmanager starts the guests. Check which node they run on.</source>
        <translation>rgmanager démarre les VM. Vérifiez sur quel nœud elles s’exécutent.</translation>
    </message>
    <message>
        <source>node1 has no power</source>
        <translation>node1 est hors tension</translation>
    </message>
    <message>
        <source>node2 has no pending fencing</source>
        <translation>node2 n’a plus de fencing en attente</translation>
    </message>
    <message>
        <source>Guest 100 is running on node2</source>
        <translation>La VM 100 est en marche sur node2</translation>
    </message>
    <message>
        <source>Binôme shows guest 100 on node2</source>
        <translation>Binôme affiche la VM 100 sur node2</translation>
    </message>
    <message>
        <source>Guest 101 ran on node2 and guest 100 on node1. Both use r1, so each copy contains changes that are missing from the other. You must choose which changes to discard. In this exercise, keep node1&apos;s copy.</source>
        <translation>La VM 101 s’exécutait sur node2 et la VM 100 sur node1. Toutes deux utilisent r1&#xa0;: chaque copie contient des modifications absentes de l’autre. Vous devez choisir lesquelles abandonner. Dans cet exercice, conservez la copie de node1.</translation>
    </message>
    <message>
        <source>The copy to be discarded must not receive any writes, so disable guest 101 first (after a qm stop, rgmanager would restart it).</source>
        <translation>Aucune écriture ne doit avoir lieu sur la copie à écraser&#xa0;: désactivez d’abord la VM 101 (après un qm stop, rgmanager la redémarrerait).</translation>
    </message>
    <message>
        <source>Start guest 101 again.</source>
        <translation>Redémarrez la VM 101.</translation>
    </message>
    <message>
        <source>Split brain with writes on both sides</source>
        <translation>Split-brain avec écritures sur les deux nœuds</translation>
    </message>
    <message>
        <source>Guest 101 migrates to node2, then the replication cable fails for 30 seconds. Repair r1 and r2, keeping node1&apos;s copy of r1. All guests must be running at the end.</source>
        <translation>La VM 101 est migrée vers node2, puis le lien de réplication est coupé pendant 30 secondes. Réparez r1 et r2 en conservant la copie de node1 pour r1. À la fin, toutes les VM doivent être en marche.</translation>
    </message>
    <message>
        <source>The two copies of r1 have diverged</source>
        <translation>Les deux copies de r1 ont divergé</translation>
    </message>
    <message>
        <source>Quorum server failure</source>
        <translation>Panne du serveur de quorum</translation>
    </message>
    <message>
        <source>The quorum server loses power, and all guests keep running. Predict the effect of another failure, then bring the server back.</source>
        <translation>Le serveur de quorum perd son alimentation, et toutes les VM restent en marche. Prévoyez l’effet d’une autre panne, puis remettez le serveur en service.</translation>
    </message>
    <message>
        <source>The cluster expects three votes: one per node and one from the quorum disk. Quorum needs two. How many votes does an isolated node have now?</source>
        <translation>Le cluster attend trois votes&#xa0;: un par nœud et un pour le disque de quorum. Le quorum en exige deux. De combien de votes dispose maintenant un nœud coupé du réseau&#xa0;?</translation>
    </message>
    <message>
        <source>cman removes the disk&apos;s vote after quorum_dev_poll, here the token timeout of 54 s. Check the votes.</source>
        <translation>cman retire le vote du disque à l’expiration du délai quorum_dev_poll, égal à celui du token (54 s). Vérifiez les votes.</translation>
    </message>
    <message>
        <source>A node without quorum does not fence, and rgmanager stops its HA guests.</source>
        <translation>Un nœud sans quorum ne lance pas de fencing, et rgmanager arrête ses VM en HA.</translation>
    </message>
    <message>
        <source>Restore power to the server.</source>
        <translation>Remettez le serveur sous tension.</translation>
    </message>
    <message>
        <source>The quorum disk was lost</source>
        <translation>Le disque de quorum a été perdu</translation>
    </message>
    <message>
        <source>Correct answer given</source>
        <translation>La réponse à la question est correcte</translation>
    </message>
    <message>
        <source>Both nodes count the quorum disk&apos;s vote again</source>
        <translation>Les deux nœuds comptent de nouveau le vote du disque de quorum</translation>
    </message>
    <message>
        <source>The Service status is green</source>
        <translation>L’indicateur Service est au vert</translation>
    </message>
    <message>
        <source>If node1 lost its network now, what would happen?</source>
        <translation>Si node1 perdait maintenant son réseau, que se passerait-il&#xa0;?</translation>
    </message>
    <message>
        <source>node2 fences node1 and starts its guests</source>
        <translation>node2 effectue le fencing de node1 et relance ses VM</translation>
    </message>
    <message>
        <source>Both nodes lose quorum: HA guests stop, and no node is fenced</source>
        <translation>Les deux nœuds perdent le quorum&#xa0;: les VM en HA s’arrêtent et aucun fencing n’a lieu</translation>
    </message>
    <message>
        <source>Nothing: a single node keeps quorum</source>
        <translation>Rien&#xa0;: un nœud seul garde le quorum</translation>
    </message>
    <message>
        <source>Network loss on node1</source>
        <translation>Perte du réseau sur node1</translation>
    </message>
    <message>
        <source>The network cable of node1 is unplugged; replication and the BMC stay connected. Watch the fencing (one to two minutes) and guest 100 restarting on node2. Then bring node1 back and wait until both copies are in sync.</source>
        <translation>Le câble réseau de node1 est débranché&#xa0;; la réplication et la carte IPMI restent connectées. Observez le fencing (une à deux minutes) et le redémarrage de la VM 100 sur node2. Réintégrez ensuite node1 et attendez la synchronisation des deux copies.</translation>
    </message>
    <message>
        <source>With the quorum disk, node2 has two of three votes. It keeps quorum and fences node1 through its BMC after the token timeout of 54 seconds.</source>
        <translation>Avec le disque de quorum, node2 a deux votes sur trois&#xa0;: il garde le quorum et lance le fencing de node1 via la carte IPMI après le délai du token (54 secondes).</translation>
    </message>
    <message>
        <source>What is the fence daemon doing?</source>
        <translation>Que fait le démon fenced&#xa0;?</translation>
    </message>
    <message>
        <source>node1 was reset and is booting, but cannot join the cluster without its network. Plug the cable back in.</source>
        <translation>node1 a été réinitialisé et démarre, mais ne peut pas rejoindre le cluster sans réseau. Rebranchez le câble.</translation>
    </message>
    <message>
        <source>r1 and r2 resynchronize from node2 to node1 automatically. Wait until they finish.</source>
        <translation>r1 et r2 se resynchronisent automatiquement de node2 vers node1. Attendez la fin.</translation>
    </message>
    <message>
        <source>node1 was fenced</source>
        <translation>Le fencing de node1 a eu lieu</translation>
    </message>
    <message>
        <source>node1 is a member again</source>
        <translation>node1 est de nouveau membre</translation>
    </message>
    <message>
        <source>Finally, restore power to node1. It boots, rejoins and resynchronizes.</source>
        <translation>Enfin, remettez node1 sous tension. Il démarre, réintègre le cluster et se resynchronise.</translation>
    </message>
    <message>
        <source>Back up the recent changes of guest 101 now, or they will be lost. Then deactivate its volumes: DRBD stays Primary while they are open.</source>
        <translation>Sauvegardez maintenant les dernières modifications de la VM 101, sinon elles seront perdues. Désactivez ensuite ses volumes&#xa0;: DRBD reste Primary tant qu’ils sont ouverts.</translation>
    </message>
</context>
<context>
    <name>Gui::ExercisePanel</name>
    <message>
        <source>The training cluster has not responded yet.</source>
        <translation>Le cluster d’entraînement n’a pas encore répondu.</translation>
    </message>
    <message>
        <source>Solved.</source>
        <translation>Résolu.</translation>
    </message>
    <message>
        <source>Not started.</source>
        <translation>Non commencé.</translation>
    </message>
    <message numerus="yes">
        <source>%n goal(s) left</source>
        <translation>
            <numerusform>%n objectif restant</numerusform>
            <numerusform>%n objectifs restants</numerusform>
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
        <translation>non atteint</translation>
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
        <source>Shows the next hint. The last hints contain the solution</source>
        <translation>Affiche l’indice suivant. Les derniers indices donnent la solution</translation>
    </message>
    <message>
        <source>An exercise needs a healthy cluster. Repair it first.</source>
        <translation>Un exercice nécessite un cluster sain. Réparez-le d’abord.</translation>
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
        <translation>Arborescence de la topologie</translation>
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
    <name>Gui::FailoverChange</name>
    <message>
        <source>Not predicted</source>
        <translation>Pas de prévision</translation>
    </message>
    <message>
        <source>Failover now: %1. After: %2</source>
        <translation>Bascule actuelle&#xa0;: %1. Après&#xa0;: %2</translation>
    </message>
    <message>
        <source>Failover</source>
        <translation>Bascule</translation>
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
        <source>This failure has not been tested in a drill yet.</source>
        <translation>Cette panne n’a pas encore été testée.</translation>
    </message>
    <message>
        <source>A drill is running. Result expected at %1.</source>
        <translation>Un test est en cours. Résultat attendu vers %1.</translation>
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
This cluster has no active quorum server, replication link or BMC.</source>
        <translation>Aucune double panne à prévoir
Ce cluster n’a ni serveur de quorum, ni lien de réplication, ni carte IPMI en service.</translation>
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
        <translation>Alimentations et switchs…</translation>
    </message>
    <message>
        <source>Specify shared power supplies and switches to predict the impact of their failure</source>
        <translation>Déclarer les alimentations et switchs partagés pour prévoir l’impact de leur panne</translation>
    </message>
    <message>
        <source>Predicted outcome of each failure</source>
        <translation>Conséquences prévues de chaque panne</translation>
    </message>
</context>
<context>
    <name>Gui::FailureDetails</name>
    <message>
        <source>No action is required for this failure.</source>
        <translation>Aucune action n’est requise pour cette panne.</translation>
    </message>
    <message>
        <source>Run as a drill</source>
        <translation>Lancer le test</translation>
    </message>
    <message>
        <source>Run as a drill…</source>
        <translation>Lancer le test…</translation>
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
        <source>Mitigation</source>
        <translation>Mesures correctives</translation>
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
    <message>
        <source>%1 (since at least %2)</source>
        <translation>%1 (au moins depuis le %2)</translation>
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
        <source>Connect the devices that depend on %1 to a second power supply or switch, then update the settings</source>
        <translation>Raccorder les équipements qui dépendent de %1 à une seconde alimentation ou à un second switch, puis mettre à jour les paramètres</translation>
    </message>
    <message>
        <source>Check the node connections: the data for this prediction is missing or out of date</source>
        <translation>Vérifier la connexion aux nœuds&#xa0;: les données de cette prévision sont absentes ou périmées</translation>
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
        <source>If the quorum server fails, repair it promptly: without it, a single node has no quorum</source>
        <translation>Réparer sans attendre le serveur de quorum en cas de panne&#xa0;: sans lui, un nœud seul n’a pas le quorum</translation>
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
        <source>If %1 has two power supplies on separate feeds, record both feeds</source>
        <translation>Si %1 a deux alimentations sur des arrivées électriques distinctes, déclarer ces deux arrivées</translation>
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
        <translation>Agréger deux interfaces réseau (bonding) reliées à des switchs distincts</translation>
    </message>
    <message>
        <source>Add a ping resource and a location constraint based on it</source>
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
        <source>Reactivate %1 on %2</source>
        <translation>Réactiver %1 sur %2</translation>
    </message>
    <message>
        <source>Return %1 to HA control</source>
        <translation>Replacer %1 sous le contrôle de la HA</translation>
    </message>
    <message>
        <source>Unfreeze…</source>
        <translation>Dégeler…</translation>
    </message>
    <message>
        <source>Bond two replication links, and promptly repair any link that fails</source>
        <translation>Doubler le lien de réplication (bonding) et réparer rapidement tout lien en panne</translation>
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
        <translation>Mettre %1 en HA</translation>
    </message>
    <message numerus="yes">
        <source>Put %n more guest(s) under HA</source>
        <translation>
            <numerusform>Mettre %n autre VM en HA</numerusform>
            <numerusform>Mettre %n autres VM en HA</numerusform>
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
    <message>
        <source>Bond two network interfaces for the replication link</source>
        <translation>Agrégez deux interfaces réseau pour le lien de réplication</translation>
    </message>
    <message>
        <source>Remove the rule or clear the error that prevents a start on %1</source>
        <translation>Supprimer la règle ou effacer l’erreur qui empêche le démarrage sur %1</translation>
    </message>
    <message>
        <source>Resynchronize all disks to %1</source>
        <translation>Resynchroniser tous les disques vers %1</translation>
    </message>
    <message>
        <source>Fix the problems listed under “Sequence of events”</source>
        <translation>Corriger les problèmes signalés sous «&#xa0;Déroulement&#xa0;»</translation>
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
        <translation>Redémarre, %1</translation>
    </message>
    <message>
        <source>Restarts</source>
        <translation>Redémarre</translation>
    </message>
    <message>
        <source>Restart at risk</source>
        <translation>Reprise incertaine</translation>
    </message>
    <message>
        <source>Restart unverified</source>
        <translation>Reprise non vérifiée</translation>
    </message>
    <message>
        <source>Restarts, stale data</source>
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
        <translation>Fencing mutuel</translation>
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
        <source>The node where the guest was first detected, or the last node where it ran for a full week</source>
        <translation>Nœud sur lequel la VM a été détectée pour la première fois, ou dernier nœud sur lequel elle s’est exécutée pendant une semaine entière</translation>
    </message>
</context>
<context>
    <name>Gui::GuestOutages</name>
    <message>
        <source>%1 was down for about %2.</source>
        <translation>%1&#xa0;: coupure d’environ %2.</translation>
    </message>
    <message>
        <source>The restart of %1 is not confirmed.</source>
        <translation>Le redémarrage de %1 n’est pas confirmé.</translation>
    </message>
    <message numerus="yes">
        <source>%n restart(s) completed. Longest outage: about %1.</source>
        <translation>
            <numerusform>%n redémarrage effectué. Coupure la plus longue&#xa0;: environ %1.</numerusform>
            <numerusform>%n redémarrages effectués. Coupure la plus longue&#xa0;: environ %1.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n restart(s) not confirmed.</source>
        <translation>
            <numerusform>%n redémarrage non confirmé.</numerusform>
            <numerusform>%n redémarrages non confirmés.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>Gui::HealthBanner</name>
    <message>
        <source>Repair…</source>
        <translation>Réparer…</translation>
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
    <message>
        <source>Power off %1…</source>
        <translation>Éteindre %1…</translation>
    </message>
    <message>
        <source>Force quorum on %1…</source>
        <translation>Forcer le quorum sur %1…</translation>
    </message>
</context>
<context>
    <name>Gui::HelpDialog</name>
    <message>
        <source>Legend and shortcuts</source>
        <translation>Légende et raccourcis</translation>
    </message>
    <message>
        <source>Legend</source>
        <translation>Légende</translation>
    </message>
    <message>
        <source>Shortcuts</source>
        <translation>Raccourcis</translation>
    </message>
    <message>
        <source>stopped or disabled on purpose</source>
        <translation>arrêté ou désactivé volontairement</translation>
    </message>
    <message>
        <source>healthy, and recently checked</source>
        <translation>sain, et vérifié récemment</translation>
    </message>
    <message>
        <source>redundancy lost, but no other impact</source>
        <translation>redondance perdue, sans autre impact</translation>
    </message>
    <message>
        <source>an outage, or data at risk</source>
        <translation>interruption de service ou données menacées</translation>
    </message>
    <message>
        <source>the state is unknown (always hatched)</source>
        <translation>état inconnu (toujours hachuré)</translation>
    </message>
</context>
<context>
    <name>Gui::HostKeyPrompt</name>
    <message>
        <source>New machine</source>
        <translation>Nouvelle machine</translation>
    </message>
    <message>
        <source>Verify the host key of %1</source>
        <translation>Vérifier la clé d’hôte de %1</translation>
    </message>
    <message>
        <source>The host %1 (port %2) is unknown. It presents this %3 key:</source>
        <translation>L’hôte %1 (port %2) est inconnu. Il présente cette clé %3&#xa0;:</translation>
    </message>
    <message>
        <source>Host key fingerprint</source>
        <translation>Empreinte de la clé d’hôte</translation>
    </message>
    <message>
        <source>Trust and connect</source>
        <translation>Accepter et se connecter</translation>
    </message>
    <message>
        <source>Do not connect</source>
        <translation>Ne pas se connecter</translation>
    </message>
    <message>
        <source>Compare the fingerprint with the output of ssh-keygen -lf /etc/ssh/ssh_host_…_key.pub on the machine&apos;s console. Current systems print the first line; Proxmox VE 3 prints the second. If the fingerprints differ, do not connect: the connection may be intercepted.</source>
        <translation>Comparez l’empreinte à la sortie de ssh-keygen -lf /etc/ssh/ssh_host_…_key.pub sur la console de la machine. Les systèmes récents affichent la première ligne, Proxmox VE 3 la seconde. Si les empreintes diffèrent, ne vous connectez pas&#xa0;: la connexion est peut-être interceptée.</translation>
    </message>
</context>
<context>
    <name>Gui::ImpactView</name>
    <message>
        <source>Guest</source>
        <translation>VM</translation>
    </message>
    <message>
        <source>Impact</source>
        <translation>Impact</translation>
    </message>
    <message>
        <source>Resource</source>
        <translation>Ressource</translation>
    </message>
</context>
<context>
    <name>Gui::Inspector</name>
    <message>
        <source>Evidence</source>
        <translation>Sortie de la commande</translation>
    </message>
    <message>
        <source>Copy</source>
        <translation>Copier</translation>
    </message>
    <message>
        <source>Copy the details and the evidence as text</source>
        <translation>Copier les détails et la sortie des commandes sous forme de texte</translation>
    </message>
    <message>
        <source>Details</source>
        <translation>Détails</translation>
    </message>
    <message>
        <source>Evidence: raw command output</source>
        <translation>Sortie brute de la commande</translation>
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
        <translation>Latence</translation>
    </message>
    <message>
        <source>Clock</source>
        <translation>Horloge</translation>
    </message>
    <message>
        <source>%1 ms offset</source>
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
        <source>Uptime</source>
        <translation>Uptime</translation>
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
        <source>Reported by peers</source>
        <translation>Selon les autres nœuds</translation>
    </message>
    <message>
        <source>BMC</source>
        <translation>Carte IPMI</translation>
    </message>
    <message>
        <source>Usual node</source>
        <translation>Nœud habituel</translation>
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
        <translation>Avancement</translation>
    </message>
    <message>
        <source>Left to sync</source>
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
        <source>Estimated end</source>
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
        <source>unknown</source>
        <translation>inconnu</translation>
    </message>
    <message>
        <source>up</source>
        <translation>actif</translation>
    </message>
    <message>
        <source>down</source>
        <translation>coupé</translation>
    </message>
    <message>
        <source>%1, interface</source>
        <translation>%1, interface</translation>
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
        <translation>Sélectionnez une machine, une VM ou un lien.</translation>
    </message>
    <message>
        <source>%1, %2</source>
        <translation>%1,&#xa0;%2</translation>
    </message>
    <message>
        <source>Time left</source>
        <translation>Temps restant</translation>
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
        <source>All actions for this item</source>
        <translation>Toutes les actions sur cet élément</translation>
    </message>
    <message>
        <source>More actions</source>
        <translation>Autres actions</translation>
    </message>
    <message>
        <source>%1 since %2 (usual node: %3)</source>
        <translation>%1 depuis le %2 (nœud habituel&#xa0;: %3)</translation>
    </message>
    <message>
        <source>Quorum server</source>
        <translation>Serveur de quorum</translation>
    </message>
    <message>
        <source>%1 reports</source>
        <translation>Selon %1</translation>
    </message>
    <message>
        <source>in %1, not reported by %2</source>
        <translation>dans %1, non signalé par %2</translation>
    </message>
    <message>
        <source>Failover</source>
        <translation>Bascule</translation>
    </message>
    <message>
        <source>Quorum disk</source>
        <translation>Disque de quorum</translation>
    </message>
    <message>
        <source>Disk timeout</source>
        <translation>Délai du disque de quorum</translation>
    </message>
    <message>
        <source>Start at boot</source>
        <translation>Démarrage automatique</translation>
    </message>
    <message>
        <source>%1, link state</source>
        <translation>%1, état du lien</translation>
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
        <translation>Aucun réplica</translation>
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
        <translation>Âge du réplica</translation>
    </message>
    <message>
        <source>Details</source>
        <translation>Détails</translation>
    </message>
</context>
<context>
    <name>Gui::JournalModel</name>
    <message>
        <source>Action</source>
        <translation>Action</translation>
    </message>
    <message>
        <source>Outcome</source>
        <translation>Résultat</translation>
    </message>
    <message>
        <source>Cluster</source>
        <translation>Cluster</translation>
    </message>
    <message>
        <source>Time</source>
        <translation>Heure</translation>
    </message>
    <message>
        <source>User</source>
        <translation>Utilisateur</translation>
    </message>
    <message>
        <source>Workstation</source>
        <translation>Poste</translation>
    </message>
</context>
<context>
    <name>Gui::JournalPanel</name>
    <message>
        <source>The audit log was damaged. It was moved to %1 and a new log was started.</source>
        <translation>Le journal d’audit était endommagé. Il a été déplacé vers %1 et un nouveau journal a été créé.</translation>
    </message>
    <message>
        <source>No actions yet. Every action that you run is recorded here.</source>
        <translation>Aucune action pour l’instant. Chaque action exécutée est consignée ici.</translation>
    </message>
    <message>
        <source>Audit log</source>
        <translation>Journal d’audit</translation>
    </message>
    <message>
        <source>Action details</source>
        <translation>Détail de l’action</translation>
    </message>
    <message>
        <source>Checks that no line was altered or removed</source>
        <translation>Vérifie qu’aucune ligne n’a été modifiée ni supprimée</translation>
    </message>
    <message>
        <source>Verify the audit log</source>
        <translation>Vérifier le journal d’audit</translation>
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
        <source>Reason: %1</source>
        <translation>Motif&#xa0;: %1</translation>
    </message>
    <message>
        <source>No outcome yet. The action is running or was interrupted.</source>
        <translation>Pas encore de résultat. L’action est en cours ou a été interrompue.</translation>
    </message>
    <message>
        <source>no outcome</source>
        <translation>sans résultat</translation>
    </message>
    <message>
        <source>Machines: %1</source>
        <translation>Machines&#xa0;: %1</translation>
    </message>
    <message>
        <source>Binôme exited during this action. The outcome was recorded at the next start.</source>
        <translation>Binôme s’est arrêté pendant cette action. Le résultat a été consigné au démarrage suivant.</translation>
    </message>
    <message>
        <source>EXECUTION</source>
        <translation>EXÉCUTION</translation>
    </message>
    <message numerus="yes">
        <source>%n line(s) verified</source>
        <translation>
            <numerusform>%n ligne vérifiée</numerusform>
            <numerusform>%n lignes vérifiées</numerusform>
        </translation>
    </message>
    <message>
        <source>Line %1 was altered: %2</source>
        <translation>La ligne %1 a été altérée&#xa0;: %2</translation>
    </message>
</context>
<context>
    <name>Gui::KnownClusters</name>
    <message>
        <source>An action is running on %1. The changes apply the next time the cluster is opened.</source>
        <translation>Une action est en cours sur %1. Les modifications s’appliqueront à la prochaine ouverture du cluster.</translation>
    </message>
    <message>
        <source>%1 was opened from an external file, which Binôme does not modify: %2</source>
        <translation>%1 a été ouvert depuis un fichier externe, que Binôme ne modifie pas&#xa0;: %2</translation>
    </message>
    <message>
        <source>An action is running on %1. Wait for it to finish before you remove the cluster.</source>
        <translation>Une action est en cours sur %1. Attendez qu’elle se termine pour retirer le cluster.</translation>
    </message>
    <message>
        <source>Remove cluster</source>
        <translation>Retirer le cluster</translation>
    </message>
    <message>
        <source>Remove %1?</source>
        <translation>Retirer %1&#xa0;?</translation>
    </message>
    <message>
        <source>The cluster&apos;s connection settings and saved passwords will be removed from this computer. The audit log, graphs, recordings and configuration versions are kept, and will reappear if you add the cluster again under the same name. The cluster itself is not changed.</source>
        <translation>Les paramètres de connexion et les mots de passe du cluster seront supprimés de ce poste. Le journal d’audit, les graphiques, les enregistrements et les versions de la configuration sont conservés, et réapparaîtront si vous ajoutez de nouveau le cluster sous le même nom. Le cluster lui-même n’est pas modifié.</translation>
    </message>
    <message>
        <source>Keep</source>
        <translation>Conserver</translation>
    </message>
    <message>
        <source>Remove</source>
        <translation>Retirer</translation>
    </message>
</context>
<context>
    <name>Gui::LabControl</name>
    <message>
        <source>The training cluster refused the command: %1</source>
        <translation>Le cluster d’entraînement a refusé la commande&#xa0;: %1</translation>
    </message>
</context>
<context>
    <name>Gui::LinkFacts</name>
    <message>
        <source>up</source>
        <translation>actif</translation>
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
        <translation>États contradictoires</translation>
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
        <translation>%1 en resync, %2</translation>
    </message>
    <message>
        <source>%1 verify %2</source>
        <translation>%1 en vérification, %2</translation>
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
        <translation>IPMI %1 joignable</translation>
    </message>
    <message>
        <source>%1 BMC not tested</source>
        <translation>IPMI %1 non testé</translation>
    </message>
    <message>
        <source>%1 BMC denies access</source>
        <translation>IPMI %1&#xa0;: accès refusé</translation>
    </message>
    <message>
        <source>%1 BMC unreachable</source>
        <translation>IPMI %1 injoignable</translation>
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
        <source>down, %1</source>
        <translation>coupé, %1</translation>
    </message>
    <message>
        <source>%1, latency %2</source>
        <translation>%1, latence de %2</translation>
    </message>
    <message>
        <source>Link %1 to %2</source>
        <translation>Lien %1 vers %2</translation>
    </message>
</context>
<context>
    <name>Gui::LockPrompt</name>
    <message>
        <source>Wrong passphrase.</source>
        <translation>Phrase secrète incorrecte.</translation>
    </message>
    <message numerus="yes">
        <source>At least %n characters.</source>
        <translation>
            <numerusform>Au moins %n caractère.</numerusform>
            <numerusform>Au moins %n caractères.</numerusform>
        </translation>
    </message>
    <message>
        <source>The passphrases do not match.</source>
        <translation>Les phrases secrètes ne correspondent pas.</translation>
    </message>
    <message>
        <source>Choose a passphrase. While Binôme is locked, all clusters are read-only. Running actions continue.</source>
        <translation>Choisissez une phrase secrète. Tant que Binôme est verrouillé, tous les clusters sont en lecture seule. Les actions en cours se poursuivent.</translation>
    </message>
    <message>
        <source>Enter the passphrase that was set when Binôme was first locked.</source>
        <translation>Saisissez la phrase secrète définie au premier verrouillage.</translation>
    </message>
    <message>
        <source>Passphrase</source>
        <translation>Phrase secrète</translation>
    </message>
    <message>
        <source>Repeat passphrase</source>
        <translation>Confirmation</translation>
    </message>
    <message>
        <source>Set a new passphrase at the next lock</source>
        <translation>Changer de phrase secrète au prochain verrouillage</translation>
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
    <message>
        <source>Lock Binôme</source>
        <translation>Verrouiller Binôme</translation>
    </message>
    <message>
        <source>Unlock Binôme</source>
        <translation>Déverrouiller Binôme</translation>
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
        <translation>Rechercher dans le journal</translation>
    </message>
    <message>
        <source>Matching lines only</source>
        <translation>Lignes correspondantes seulement</translation>
    </message>
    <message>
        <source>Resume</source>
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
        <source>Applies to the selection, or to all displayed lines</source>
        <translation>S’applique à la sélection, ou à toutes les lignes affichées</translation>
    </message>
    <message>
        <source>Save…</source>
        <translation>Enregistrer…</translation>
    </message>
    <message>
        <source>Follow again</source>
        <translation>Reprendre le suivi</translation>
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
        <source>Paused. New lines are kept and appear when you resume.</source>
        <translation>En pause. Les nouvelles lignes sont conservées et s’afficheront à la reprise.</translation>
    </message>
    <message>
        <source>New lines appear as they are written. Passwords are removed.</source>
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
        <source>%n older line(s) dropped</source>
        <translation>
            <numerusform>%n ligne ancienne supprimée</numerusform>
            <numerusform>%n lignes anciennes supprimées</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 skipped because the log grew too fast</source>
        <translation>%1 ignorés, car le journal défile trop vite</translation>
    </message>
</context>
<context>
    <name>Gui::MachineAccess</name>
    <message>
        <source>%1 is unreachable.</source>
        <translation>%1 est injoignable.</translation>
    </message>
    <message>
        <source>Guest %1 is not running.</source>
        <translation>La VM %1 n’est pas démarrée.</translation>
    </message>
    <message>
        <source>No IPMI address is known for %1.</source>
        <translation>Aucune adresse IPMI n’est connue pour %1.</translation>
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
        <translation>Enregistrer l’archive de diagnostic</translation>
    </message>
    <message>
        <source>ZIP archives (*.zip)</source>
        <translation>Archives ZIP (*.zip)</translation>
    </message>
    <message>
        <source>Diagnostic bundle</source>
        <translation>Archive de diagnostic</translation>
    </message>
    <message>
        <source>Saved in %1.</source>
        <translation>Enregistré dans&#xa0;%1.</translation>
    </message>
    <message>
        <source>Passwords were removed. The bundle contains host names and addresses: review it before you share it.</source>
        <translation>Les mots de passe ont été retirés. L’archive contient des noms d’hôtes et des adresses&#xa0;: vérifiez son contenu avant de la transmettre.</translation>
    </message>
    <message>
        <source>Serial console through the BMC. To exit, press Enter, then type ~ and a period. You will now be prompted for the BMC password.</source>
        <translation>Console série par la carte IPMI. Pour quitter, appuyez sur Entrée, puis tapez ~ et un point. Le mot de passe de la carte va être demandé.</translation>
    </message>
    <message>
        <source>The console ended with the error above. If another session is using the console (SOL payload already active), release it with:</source>
        <translation>La console s’est fermée avec l’erreur ci-dessus. Si une autre session l’utilise (SOL payload already active), libérez-la avec&#xa0;:</translation>
    </message>
    <message>
        <source>Press Enter to close this terminal.</source>
        <translation>Appuyez sur Entrée pour fermer ce terminal.</translation>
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
        <translation>Capteurs et événements (IPMI)</translation>
    </message>
    <message>
        <source>Proxmox VE web interface</source>
        <translation>Interface web de Proxmox VE</translation>
    </message>
    <message>
        <source>BMC web interface (%1)</source>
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
        <translation>Console série (IPMI %1)</translation>
    </message>
    <message>
        <source>Serial console (BMC)</source>
        <translation>Console série (IPMI)</translation>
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
        <source>agent, default keys, then a password</source>
        <translation>agent, clés par défaut, puis mot de passe</translation>
    </message>
    <message>
        <source>none, or user@host:port</source>
        <translation>aucun, ou utilisateur@hôte:port</translation>
    </message>
    <message>
        <source>Browse…</source>
        <translation>Parcourir…</translation>
    </message>
    <message>
        <source>Run commands with sudo (the login is not root)</source>
        <translation>Utiliser sudo (le compte n’est pas root)</translation>
    </message>
    <message>
        <source>Allow legacy algorithms for this host</source>
        <translation>Autoriser les algorithmes obsolètes pour cet hôte</translation>
    </message>
    <message>
        <source>default keys, then a password</source>
        <translation>clés par défaut, puis mot de passe</translation>
    </message>
    <message>
        <source>Needed for the OpenSSH of Proxmox VE 3: SHA-1 signatures and older key exchanges.</source>
        <translation>Requis pour la version d’OpenSSH de Proxmox VE 3&#xa0;: signatures SHA-1 et anciens échanges de clés.</translation>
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
        <translation>Hôte de rebond</translation>
    </message>
    <message>
        <source>sudo</source>
        <translation>sudo</translation>
    </message>
    <message>
        <source>Legacy algorithms</source>
        <translation>Algorithmes obsolètes</translation>
    </message>
    <message>
        <source>If empty, the agent, the default keys and a password are tried in that order.</source>
        <translation>Si le champ est vide, l’agent, les clés par défaut puis un mot de passe sont essayés.</translation>
    </message>
    <message>
        <source>A machine from this table, or user@host:port. Leave empty for a direct connection.</source>
        <translation>Une machine de ce tableau, ou utilisateur@hôte:port. Laissez vide pour une connexion directe.</translation>
    </message>
    <message>
        <source>Run commands with sudo (the login is not root)</source>
        <translation>Utiliser sudo (le compte n’est pas root)</translation>
    </message>
    <message>
        <source>Machines of the cluster</source>
        <translation>Machines du cluster</translation>
    </message>
    <message>
        <source>Needed for the OpenSSH of Proxmox VE 3: SHA-1 signatures and older key exchanges.</source>
        <translation>Requis pour la version d’OpenSSH de Proxmox VE 3&#xa0;: signatures SHA-1 et anciens échanges de clés.</translation>
    </message>
    <message>
        <source>BMC</source>
        <translation>Carte IPMI</translation>
    </message>
    <message>
        <source>login@address of the machine&apos;s BMC, if the cluster configuration does not name it. Binôme prompts for the password.</source>
        <translation>compte@adresse de la carte IPMI, si la configuration du cluster ne l’indique pas. Le mot de passe est demandé.</translation>
    </message>
    <message>
        <source>Power feed</source>
        <translation>Alimentation</translation>
    </message>
    <message>
        <source>Switch</source>
        <translation>Switch</translation>
    </message>
    <message>
        <source>The switches that the machine and its BMC are connected to, in the same format.</source>
        <translation>Switchs auxquels la machine et sa carte IPMI sont reliées, au même format.</translation>
    </message>
    <message>
        <source>The machine&apos;s power feed, such as “UPS A”, or “A, B” for two feeds. Machines that depend on the same single feed fail together, and the Failover status takes this into account.</source>
        <translation>Source d’alimentation de la machine&#xa0;: «&#xa0;Onduleur A&#xa0;», ou «&#xa0;A, B&#xa0;» s’il y en a deux. Les machines qui dépendent d’une même source unique tombent en panne ensemble&#xa0;; l’état Bascule en tient compte.</translation>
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
    <message>
        <source>Clean up…</source>
        <translation>Effacer les échecs…</translation>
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
    <message>
        <source>&amp;Selected item</source>
        <translation>Élément &amp;sélectionné</translation>
    </message>
</context>
<context>
    <name>Gui::Manual</name>
    <message>
        <source>Manual</source>
        <translation>Manuel</translation>
    </message>
    <message>
        <source>Search the manual</source>
        <translation>Rechercher dans le manuel</translation>
    </message>
    <message>
        <source>Chapters</source>
        <translation>Chapitres</translation>
    </message>
    <message>
        <source>Manual page</source>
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
        <source>Shut down, starting with this node</source>
        <translation>Arrêter en commençant par ce nœud</translation>
    </message>
    <message>
        <source>Power on, starting with this node</source>
        <translation>Allumer en commençant par ce nœud</translation>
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
        <translation>Réinitialiser après un échec</translation>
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
        <translation>Supprimer les contraintes</translation>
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
        <translation>Contact</translation>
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
        <translation>Gestionnaire HA</translation>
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
        <source>Actions are not available in a recording.</source>
        <translation>Les actions ne sont pas disponibles dans un enregistrement.</translation>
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
        <translation>Impossible d’ouvrir %1&#xa0;: %2</translation>
    </message>
</context>
<context>
    <name>Gui::OpenedConf</name>
    <message>
        <source>reading from %1…</source>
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
        <source>another version is pending</source>
        <translation>une autre version est en attente</translation>
    </message>
    <message>
        <source>changed, not activated</source>
        <translation>modifiée, non activée</translation>
    </message>
    <message>
        <source>same as on %1</source>
        <translation>identique sur %1</translation>
    </message>
</context>
<context>
    <name>Gui::Options</name>
    <message>
        <source>Save a screenshot of every page in each language and theme, then exit.</source>
        <translation>Enregistrer une capture de chaque page dans chaque langue et chaque thème, puis quitter.</translation>
    </message>
    <message>
        <source>Language for this session.</source>
        <translation>Langue de cette session.</translation>
    </message>
    <message>
        <source>Theme for this session.</source>
        <translation>Thème de cette session.</translation>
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
        <source>Play a recording without connecting to a cluster.</source>
        <translation>Lire un enregistrement sans se connecter à un cluster.</translation>
    </message>
    <message>
        <source>Show this help.</source>
        <translation>Afficher cette aide.</translation>
    </message>
    <message>
        <source>Show the version.</source>
        <translation>Afficher la version.</translation>
    </message>
    <message>
        <source>Open the training cluster. With the argument &quot;pacemaker&quot;, play a recorded Pacemaker cluster. With &quot;setup&quot;, open a training cluster that is not set up yet.</source>
        <translation>Ouvrir le cluster d’entraînement. Avec l’argument «&#xa0;pacemaker&#xa0;», rejouer l’enregistrement d’un cluster Pacemaker. Avec «&#xa0;setup&#xa0;», ouvrir un cluster d’entraînement à installer.</translation>
    </message>
</context>
<context>
    <name>Gui::OtherResource</name>
    <message>
        <source>Group</source>
        <translation>Groupe</translation>
    </message>
    <message>
        <source>Clone</source>
        <translation>Clone</translation>
    </message>
    <message>
        <source>Fence device</source>
        <translation>Équipement de fencing</translation>
    </message>
    <message>
        <source>stopped</source>
        <translation>à l’arrêt</translation>
    </message>
    <message>
        <source>active on %1</source>
        <translation>en service sur %1</translation>
    </message>
    <message>
        <source>failed</source>
        <translation>en échec</translation>
    </message>
    <message>
        <source>unmanaged</source>
        <translation>hors gestion</translation>
    </message>
    <message>
        <source>Members</source>
        <translation>Membres</translation>
    </message>
    <message>
        <source>Nodes</source>
        <translation>Nœuds</translation>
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
    <message>
        <source>Resources</source>
        <translation>Ressources</translation>
    </message>
    <message>
        <source>Setup</source>
        <translation>Installation</translation>
    </message>
    <message>
        <source>Set&amp;up</source>
        <translation>I&amp;nstallation</translation>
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
        <translation>Ajouter un switch</translation>
    </message>
    <message>
        <source>Rename…</source>
        <translation>Renommer…</translation>
    </message>
    <message>
        <source>Remove</source>
        <translation>Retirer</translation>
    </message>
    <message>
        <source>Power supply %1</source>
        <translation>Alimentation %1</translation>
    </message>
    <message>
        <source>Switch %1</source>
        <translation>Switch %1</translation>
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
    <name>Gui::PlanText</name>
    <message>
        <source>%1 stops.</source>
        <translation>%1 s’arrête.</translation>
    </message>
    <message>
        <source>%1 leaves the cluster.</source>
        <translation>%1 quitte le cluster.</translation>
    </message>
    <message>
        <source>%1 stays out of the cluster.</source>
        <translation>%1 reste hors du cluster.</translation>
    </message>
    <message>
        <source>%1 leaves the cluster, then rejoins it.</source>
        <translation>%1 quitte le cluster, puis le réintègre.</translation>
    </message>
    <message>
        <source>%1 joins the cluster.</source>
        <translation>%1 rejoint le cluster.</translation>
    </message>
    <message>
        <source>HA will no longer use %1.</source>
        <translation>%1 ne sera plus utilisé par la HA.</translation>
    </message>
    <message>
        <source>HA can use %1 again.</source>
        <translation>La HA peut de nouveau utiliser %1.</translation>
    </message>
    <message>
        <source>The migration is live and causes no outage.</source>
        <translation>Migration à chaud, sans coupure.</translation>
    </message>
    <message numerus="yes">
        <source>%n guest(s) will be interrupted.</source>
        <translation>
            <numerusform>%n VM sera interrompue.</numerusform>
            <numerusform>%n VM seront interrompues.</numerusform>
        </translation>
    </message>
    <message>
        <source>Stopped until its node rejoins</source>
        <translation>À l’arrêt jusqu’au retour du nœud</translation>
    </message>
    <message>
        <source>Stopped until the cluster starts</source>
        <translation>À l’arrêt jusqu’au démarrage du cluster</translation>
    </message>
    <message>
        <source>Stopped until the saved copy is restored or dropped</source>
        <translation>À l’arrêt tant que la copie de secours n’est pas restaurée ou abandonnée</translation>
    </message>
    <message>
        <source>Stopped, not restarted</source>
        <translation>Arrêt sans redémarrage</translation>
    </message>
    <message>
        <source>Restarts</source>
        <translation>Redémarre</translation>
    </message>
    <message>
        <source>Restarts on %1</source>
        <translation>Redémarre sur %1</translation>
    </message>
    <message>
        <source>%1 in %2 to %3</source>
        <translation>%1 dans un délai de %2 à %3</translation>
    </message>
    <message>
        <source>Migrates live to %1</source>
        <translation>Migration à chaud vers %1</translation>
    </message>
    <message>
        <source>Starts</source>
        <translation>Démarre</translation>
    </message>
    <message>
        <source>Starts on %1</source>
        <translation>Démarre sur %1</translation>
    </message>
    <message>
        <source>HA may start or move it</source>
        <translation>Démarrage ou déplacement possible par la HA</translation>
    </message>
    <message numerus="yes">
        <source>%n guest(s)</source>
        <translation>
            <numerusform>%n VM</numerusform>
            <numerusform>%n VM</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 (worst case)</source>
        <translation>%1 (dans le pire des cas)</translation>
    </message>
    <message numerus="yes">
        <source>%n other(s)</source>
        <translation>
            <numerusform>%n autre</numerusform>
            <numerusform>%n autres</numerusform>
        </translation>
    </message>
    <message>
        <source>Not predicted</source>
        <translation>Pas de prévision</translation>
    </message>
    <message numerus="yes">
        <source>%n resource(s) will be interrupted.</source>
        <translation>
            <numerusform>%n ressource sera interrompue.</numerusform>
            <numerusform>%n ressources seront interrompues.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n resource(s)</source>
        <translation>
            <numerusform>%n ressource</numerusform>
            <numerusform>%n ressources</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>Gui::PlanView</name>
    <message>
        <source>Plan</source>
        <translation>Plan</translation>
    </message>
    <message>
        <source>Notes and evidence</source>
        <translation>Remarques et sorties des commandes</translation>
    </message>
    <message>
        <source>Expected end state</source>
        <translation>État final attendu</translation>
    </message>
    <message numerus="yes">
        <source>%n step(s) with commands</source>
        <translation>
            <numerusform>%n étape et ses commandes</numerusform>
            <numerusform>%n étapes et leurs commandes</numerusform>
        </translation>
    </message>
    <message>
        <source>Commands</source>
        <translation>Commandes</translation>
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
        <translation>Carte IPMI de</translation>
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
    <name>Gui::ProgramLock</name>
    <message>
        <source>Locked</source>
        <translation>Verrouillé</translation>
    </message>
    <message>
        <source>All clusters are read-only. Press Ctrl+L to unlock</source>
        <translation>Tous les clusters sont en lecture seule. Ctrl+L pour déverrouiller</translation>
    </message>
    <message>
        <source>Binôme is locked. Press Ctrl+L to unlock it.</source>
        <translation>Binôme est verrouillé. Appuyez sur Ctrl+L pour le déverrouiller.</translation>
    </message>
</context>
<context>
    <name>Gui::ProgramLogView</name>
    <message>
        <source>Program log</source>
        <translation>Journal du programme</translation>
    </message>
    <message>
        <source>Filter by text</source>
        <translation>Filtrer par texte</translation>
    </message>
    <message>
        <source>Only warnings and errors</source>
        <translation>Avertissements et erreurs uniquement</translation>
    </message>
    <message>
        <source>Reload</source>
        <translation>Recharger</translation>
    </message>
    <message>
        <source>Copy</source>
        <translation>Copier</translation>
    </message>
    <message>
        <source>Applies to the selection, or to all displayed lines</source>
        <translation>S’applique à la sélection, ou à toutes les lignes affichées</translation>
    </message>
    <message>
        <source>Save…</source>
        <translation>Enregistrer…</translation>
    </message>
    <message>
        <source>Save the program log</source>
        <translation>Enregistrer le journal du programme</translation>
    </message>
    <message>
        <source>Saved as %1.</source>
        <translation>Enregistré sous %1.</translation>
    </message>
    <message numerus="yes">
        <source>%1 of %n line(s) logged since startup. At most 2,000 are kept, and passwords are removed.</source>
        <translation>
            <numerusform>%1 sur %n ligne journalisée depuis le démarrage. Le journal conserve au plus 2 000 lignes, sans les mots de passe.</numerusform>
            <numerusform>%1 sur %n lignes journalisées depuis le démarrage. Le journal conserve au plus 2 000 lignes, sans les mots de passe.</numerusform>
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
        <translation>issue de %1, sauvegardée le %2</translation>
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
    <message>
        <source>If no one else is running the repair, finish it here. The repair will resume where it stopped.</source>
        <translation>Si personne d’autre n’exécute la réparation, terminez-la ici. Elle reprendra là où elle s’est arrêtée.</translation>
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
        <source>Hatched areas were not recorded</source>
        <translation>Les zones hachurées n’ont pas été enregistrées</translation>
    </message>
    <message>
        <source>Actions are not available.</source>
        <translation>Les actions ne sont pas disponibles.</translation>
    </message>
    <message>
        <source>Computing the graphs…</source>
        <translation>Calcul des graphiques…</translation>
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
        <source>unknown</source>
        <translation>inconnu</translation>
    </message>
    <message>
        <source>none in the kernel log</source>
        <translation>aucune dans le journal du noyau</translation>
    </message>
    <message>
        <source>kernel log not read</source>
        <translation>journal du noyau non lu</translation>
    </message>
    <message>
        <source>done</source>
        <translation>terminé</translation>
    </message>
    <message>
        <source>stalled since %1</source>
        <translation>bloquée depuis %1</translation>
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
        <source>no difference</source>
        <translation>aucune différence</translation>
    </message>
    <message>
        <source>%1 out of sync</source>
        <translation>%1 d’écart</translation>
    </message>
    <message>
        <source>not yet known</source>
        <translation>inconnu pour l’instant</translation>
    </message>
</context>
<context>
    <name>Gui::ReplicationPanel</name>
    <message>
        <source>Policies</source>
        <translation>Politiques</translation>
    </message>
    <message>
        <source>No replication data.
Resources and jobs appear here once a node reports them. If nothing appears, check the connections on the Machines page.</source>
        <translation>Aucune donnée de réplication.
Les ressources et les tâches s’affichent dès qu’un nœud les signale. Si rien ne s’affiche, vérifiez les connexions sur la page Machines.</translation>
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
        <translation>Politiques DRBD</translation>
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
        <source>Estimating time left…</source>
        <translation>Estimation de la durée…</translation>
    </message>
    <message>
        <source>Time left: %1</source>
        <translation>Temps restant&#xa0;: %1</translation>
    </message>
    <message>
        <source>Estimated end: %1</source>
        <translation>Fin prévue vers %1</translation>
    </message>
    <message>
        <source>Estimated end on %1</source>
        <translation>Fin prévue le %1</translation>
    </message>
</context>
<context>
    <name>Gui::RoleMenu</name>
    <message>
        <source>My r&amp;ole</source>
        <translation>Mon rô&amp;le</translation>
    </message>
    <message>
        <source>Read-&amp;only: cannot run actions</source>
        <translation>&amp;Lecture seule&#xa0;: aucune action possible</translation>
    </message>
    <message>
        <source>O&amp;perator: can run actions</source>
        <translation>O&amp;pérateur&#xa0;: peut exécuter des actions</translation>
    </message>
    <message>
        <source>&amp;Administrator: can also override a blocker, with a reason</source>
        <translation>&amp;Administrateur&#xa0;: peut aussi passer outre un blocage, avec un motif</translation>
    </message>
</context>
<context>
    <name>Gui::RunButtons</name>
    <message>
        <source>Stop waiting</source>
        <translation>Ne plus attendre</translation>
    </message>
    <message>
        <source>Cancel migration</source>
        <translation>Annuler la migration</translation>
    </message>
    <message>
        <source>Cancel action</source>
        <translation>Annuler l’action</translation>
    </message>
    <message>
        <source>The action stops after the current step.</source>
        <translation>L’action s’arrêtera après l’étape en cours.</translation>
    </message>
    <message>
        <source>Cancelling…</source>
        <translation>Annulation…</translation>
    </message>
    <message>
        <source>The action is past the point of no return and cannot be cancelled.</source>
        <translation>Le point de non-retour est franchi&#xa0;: l’action ne peut plus être annulée.</translation>
    </message>
    <message>
        <source>Repeating the pre-checks. Nothing has been changed yet.</source>
        <translation>Derniers contrôles en cours. Rien n’a encore été modifié.</translation>
    </message>
    <message>
        <source>All commands were sent. To run other actions on the cluster, click “Stop waiting”.</source>
        <translation>Toutes les commandes ont été envoyées. Pour lancer d’autres actions sur le cluster, cliquez sur «&#xa0;Ne plus attendre&#xa0;».</translation>
    </message>
    <message numerus="yes">
        <source>If you stop waiting, %n step(s) will not run: %1</source>
        <translation>
            <numerusform>Si vous cessez d’attendre, %n étape ne sera pas exécutée&#xa0;: %1</numerusform>
            <numerusform>Si vous cessez d’attendre, %n étapes ne seront pas exécutées&#xa0;: %1</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>If you cancel now, %n step(s) will not run: %1</source>
        <translation>
            <numerusform>Si vous annulez maintenant, %n étape ne sera pas exécutée&#xa0;: %1</numerusform>
            <numerusform>Si vous annulez maintenant, %n étapes ne seront pas exécutées&#xa0;: %1</numerusform>
        </translation>
    </message>
    <message>
        <source>Cancelling the migration, then checking where the guest runs…</source>
        <translation>Annulation de la migration, puis vérification de l’emplacement de la VM…</translation>
    </message>
    <message>
        <source>If you cancel the migration in time, the guest stays on its current node.</source>
        <translation>Si la migration est annulée à temps, la VM reste sur son nœud actuel.</translation>
    </message>
    <message>
        <source>This migration cannot be cancelled: %1.</source>
        <translation>Cette migration ne peut pas être annulée&#xa0;: %1.</translation>
    </message>
</context>
<context>
    <name>Gui::Scenario</name>
    <message>
        <source>%1 crashes or loses power</source>
        <translation>Plantage ou coupure électrique de %1</translation>
    </message>
    <message>
        <source>%1 loses its network</source>
        <translation>Perte du réseau sur %1</translation>
    </message>
    <message>
        <source>Quorum server fails</source>
        <translation>Panne du serveur de quorum</translation>
    </message>
    <message>
        <source>Replication link is cut</source>
        <translation>Coupure du lien de réplication</translation>
    </message>
    <message>
        <source>Cluster link fails</source>
        <translation>Coupure du lien du cluster</translation>
    </message>
    <message>
        <source>BMC of %1 fails</source>
        <translation>Panne de la carte IPMI de %1</translation>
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
        <translation>carte IPMI de %1</translation>
    </message>
    <message>
        <source>%1 fails</source>
        <translation>Panne de %1</translation>
    </message>
    <message>
        <source>%1 and its BMC lose power</source>
        <translation>%1 et sa carte IPMI hors tension</translation>
    </message>
    <message>
        <source>Loss of %1, then %2</source>
        <translation>Pannes successives&#xa0;: %1, puis %2</translation>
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
        <source>%1 (%2)</source>
        <translation>%1 (%2)</translation>
    </message>
    <message>
        <source>Not verified: %1</source>
        <translation>Non vérifié&#xa0;: %1</translation>
    </message>
    <message>
        <source>Not met: %1</source>
        <translation>Non satisfait&#xa0;: %1</translation>
    </message>
    <message>
        <source>Not verified: the data is out of date</source>
        <translation>Non vérifié&#xa0;: les données sont trop anciennes</translation>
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
        <source>Key passphrase</source>
        <translation>Phrase secrète de la clé</translation>
    </message>
    <message>
        <source>Key file: %1</source>
        <translation>Fichier de clé&#xa0;: %1</translation>
    </message>
    <message>
        <source>Authentication on %1</source>
        <translation>Authentification sur %1</translation>
    </message>
    <message>
        <source>Save in the system keychain</source>
        <translation>Enregistrer dans le trousseau du système</translation>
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
        <source>Message from %1:</source>
        <translation>Message de %1&#xa0;:</translation>
    </message>
    <message>
        <source>Binôme needs this password to read the power state of %1 and to power the node on. Login: %2</source>
        <translation>Binôme a besoin de ce mot de passe pour lire l’état d’alimentation de %1 et allumer ce nœud. Compte&#xa0;: %2</translation>
    </message>
    <message>
        <source>Authentication failed. Try again.</source>
        <translation>L’authentification a échoué. Réessayez.</translation>
    </message>
</context>
<context>
    <name>Gui::SequenceView</name>
    <message>
        <source>Requirements for a restart</source>
        <translation>Prérequis du redémarrage</translation>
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
        <translation>Préférences</translation>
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
        <source>Output &amp;font</source>
        <translation>&amp;Police à chasse fixe</translation>
    </message>
    <message>
        <source>Output font si&amp;ze</source>
        <translation>&amp;Taille de la police</translation>
    </message>
    <message>
        <source>System default</source>
        <translation>Réglage du système</translation>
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
        <source> pt</source>
        <translation>&#xa0;pt</translation>
    </message>
    <message>
        <source>Changes take effect immediately. Saved passwords are stored only in the system keychain.</source>
        <translation>Les modifications prennent effet immédiatement. Les mots de passe ne sont enregistrés que dans le trousseau du système.</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>Fermer</translation>
    </message>
    <message>
        <source>Show the status in the system tray</source>
        <translation>Afficher l’état dans la zone de notification</translation>
    </message>
    <message>
        <source>Binôme queries this address at startup, at most once a day. It sends no data about you or your clusters, and downloads and installs nothing.</source>
        <translation>Binôme interroge cette adresse au démarrage, une fois par jour au plus. Il n’envoie aucune donnée sur vous ou vos clusters, et ne télécharge ni n’installe rien.</translation>
    </message>
    <message>
        <source>No update address is set. You can enter one, for example on your team&apos;s server.</source>
        <translation>Aucune adresse de mise à jour n’est définie. Vous pouvez en saisir une, par exemple sur un serveur de votre équipe.</translation>
    </message>
    <message>
        <source>Update &amp;address</source>
        <translation>&amp;Adresse des mises à jour</translation>
    </message>
    <message>
        <source>Check for updates at startup</source>
        <translation>Rechercher des mises à jour au démarrage</translation>
    </message>
    <message>
        <source>Disable animations</source>
        <translation>Désactiver les animations</translation>
    </message>
    <message>
        <source>Open the last cluster at startup</source>
        <translation>Ouvrir le dernier cluster au démarrage</translation>
    </message>
    <message>
        <source>This desktop has no system tray.</source>
        <translation>Cet environnement de bureau n’a pas de zone de notification.</translation>
    </message>
</context>
<context>
    <name>Gui::SetupForm</name>
    <message>
        <source>Name in corosync</source>
        <translation>Nom dans corosync</translation>
    </message>
    <message>
        <source>Cluster address</source>
        <translation>Adresse (réseau du cluster)</translation>
    </message>
    <message>
        <source>Replication address</source>
        <translation>Adresse de réplication</translation>
    </message>
    <message>
        <source>Replication interface</source>
        <translation>Interface de réplication</translation>
    </message>
    <message>
        <source>Example: %1</source>
        <translation>Exemple&#xa0;: %1</translation>
    </message>
    <message>
        <source>BMC (user@address)</source>
        <translation>Carte IPMI (compte@adresse)</translation>
    </message>
    <message>
        <source>BMC GUID (optional)</source>
        <translation>GUID IPMI (facultatif)</translation>
    </message>
    <message>
        <source>IPMI cipher suite</source>
        <translation>Suite de chiffrement IPMI</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <translation>%1 de %2</translation>
    </message>
    <message>
        <source>Quorum server</source>
        <translation>Serveur de quorum</translation>
    </message>
    <message>
        <source>Address, or user@address:port</source>
        <translation>Adresse, ou utilisateur@adresse:port</translation>
    </message>
</context>
<context>
    <name>Gui::SetupPage</name>
    <message>
        <source>Save as a runbook…</source>
        <translation>Enregistrer la procédure…</translation>
    </message>
    <message>
        <source>Save the runbook</source>
        <translation>Enregistrer la procédure</translation>
    </message>
    <message>
        <source>Export the setup file…</source>
        <translation>Exporter le fichier d’installation…</translation>
    </message>
    <message>
        <source>Export the setup file</source>
        <translation>Exporter le fichier d’installation</translation>
    </message>
    <message>
        <source>Undo…</source>
        <translation>Annuler la phase…</translation>
    </message>
    <message>
        <source>Check again</source>
        <translation>Vérifier à nouveau</translation>
    </message>
    <message>
        <source>Setup stages</source>
        <translation>Phases de l’installation</translation>
    </message>
    <message>
        <source>Steps of the next plan</source>
        <translation>Étapes du prochain plan</translation>
    </message>
    <message>
        <source>Checking the machines…</source>
        <translation>Vérification des machines…</translation>
    </message>
    <message>
        <source>Save and check</source>
        <translation>Enregistrer et vérifier</translation>
    </message>
    <message>
        <source>Review and apply…</source>
        <translation>Examiner et appliquer…</translation>
    </message>
    <message>
        <source>Setup is available once a node is connected.</source>
        <translation>L’installation est disponible dès qu’un nœud est connecté.</translation>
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
        <translation>fencing effectué</translation>
    </message>
    <message>
        <source>not fenced</source>
        <translation>fencing non effectué</translation>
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
        <source>stale data</source>
        <translation>données périmées</translation>
    </message>
    <message>
        <source>stays down</source>
        <translation>reste à l’arrêt</translation>
    </message>
    <message>
        <source>crashed</source>
        <translation>plantage</translation>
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
        <translation>IPMI en panne</translation>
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
        <translation>Dernière écriture détectée</translation>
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
        <source>Changes since split brain</source>
        <translation>Écritures depuis le split-brain</translation>
    </message>
    <message>
        <source>Running guests</source>
        <translation>VM en marche</translation>
    </message>
    <message>
        <source>Volumes on this node only</source>
        <translation>Volumes propres à ce nœud</translation>
    </message>
    <message>
        <source>Data lost if discarded</source>
        <translation>Perte en cas d’écrasement</translation>
    </message>
    <message>
        <source>Discarding one copy does not fix this problem.</source>
        <translation>Écraser une des copies ne résout pas ce problème.</translation>
    </message>
</context>
<context>
    <name>Gui::SplitBrainDialog</name>
    <message>
        <source>Plan the repair of %1…</source>
        <translation>Préparer la réparation de %1…</translation>
    </message>
    <message>
        <source>Now: %1</source>
        <translation>État actuel&#xa0;: %1</translation>
    </message>
    <message>
        <source>Split brain</source>
        <translation>Split-brain</translation>
    </message>
    <message>
        <source>1. Diagnose the split brain</source>
        <translation>1. Diagnostiquer le split-brain</translation>
    </message>
    <message>
        <source>Back</source>
        <translation>Retour</translation>
    </message>
    <message>
        <source>Compare the nodes</source>
        <translation>Comparer les nœuds</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>Fermer</translation>
    </message>
    <message>
        <source>Data written on %1 since the split brain: %2</source>
        <translation>Données écrites sur %1 depuis le split-brain&#xa0;: %2</translation>
    </message>
    <message>
        <source>The resource is connected again.</source>
        <translation>La ressource est de nouveau connectée.</translation>
    </message>
    <message>
        <source>Choose the node to keep for at least one resource.</source>
        <translation>Choisissez le nœud à conserver pour au moins une ressource.</translation>
    </message>
    <message>
        <source>After the split brain</source>
        <translation>Après le split-brain</translation>
    </message>
    <message>
        <source>All resources are connected. These items need a decision.</source>
        <translation>Toutes les ressources sont connectées. Les points suivants nécessitent une décision.</translation>
    </message>
    <message>
        <source>2. Choose the node to keep</source>
        <translation>2. Choisir le nœud à conserver</translation>
    </message>
    <message>
        <source>The other node&apos;s data will first be saved to files, then overwritten.</source>
        <translation>Les données de l’autre nœud seront d’abord sauvegardées dans des fichiers, puis écrasées.</translation>
    </message>
    <message>
        <source>3. Repair and restore</source>
        <translation>3. Réparer et restaurer</translation>
    </message>
    <message>
        <source>Repair each resource. The saved copies will then appear here.</source>
        <translation>Réparez chaque ressource. Les copies de secours apparaîtront ensuite ici.</translation>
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
        <source>In a split brain, data has changed on both nodes while they were disconnected.</source>
        <translation>Lors d’un split-brain, les données ont été modifiées sur les deux nœuds pendant qu’ils étaient déconnectés.</translation>
    </message>
    <message>
        <source>Continue to the repair</source>
        <translation>Passer à la réparation</translation>
    </message>
    <message>
        <source>All resources are connected. No further action is required.</source>
        <translation>Toutes les ressources sont connectées. Aucune autre action n’est requise.</translation>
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
        <translation>Choisissez d’abord un dossier de destination sur %1.</translation>
    </message>
    <message>
        <source>Volumes of %1 to save first:</source>
        <translation>Volumes de %1 à sauvegarder d’abord&#xa0;:</translation>
    </message>
    <message>
        <source>No backup is required. Select any volumes you want to back up anyway:</source>
        <translation>Aucune sauvegarde n’est nécessaire. Cochez les volumes à sauvegarder malgré tout&#xa0;:</translation>
    </message>
    <message>
        <source>Changes made on %1 to these volumes are not saved and will be lost: %2</source>
        <translation>Les modifications de ces volumes sur %1 ne sont pas sauvegardées et seront perdues&#xa0;: %2</translation>
    </message>
    <message>
        <source>Folder on %1 for the copies (on a local disk, not on DRBD):</source>
        <translation>Dossier de destination sur %1 (disque local, hors DRBD)&#xa0;:</translation>
    </message>
    <message>
        <source>Disks are saved in full. You will have to extract the data you need manually.</source>
        <translation>Les disques sont sauvegardés en entier. Vous devrez en extraire manuellement les données utiles.</translation>
    </message>
    <message>
        <source>Guests whose disks are saved will remain stopped until you restore or drop the saved copies in the next step.</source>
        <translation>Les VM sauvegardées resteront arrêtées. À l’étape suivante, vous choisirez de restaurer ou non leur copie de secours.</translation>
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
        <translation>Pas de split-brain&#xa0;: les secrets partagés diffèrent</translation>
    </message>
    <message>
        <source>No split brain: disconnected by an administrator</source>
        <translation>Pas de split-brain&#xa0;: déconnexion par un administrateur</translation>
    </message>
    <message>
        <source>No split brain: disconnected by an administrator on %1</source>
        <translation>Pas de split-brain&#xa0;: déconnexion par un administrateur sur %1</translation>
    </message>
    <message>
        <source>No split brain: each node is waiting for its peer</source>
        <translation>Pas de split-brain&#xa0;: chaque nœud attend l’autre</translation>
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
        <translation>inconnu&#xa0;: LVM ne peut pas lire une ressource Secondary</translation>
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
        <source>neutral</source>
        <translation>neutre</translation>
    </message>
    <message>
        <source>good</source>
        <translation>OK</translation>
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
        <source>unknown</source>
        <translation>inconnu</translation>
    </message>
</context>
<context>
    <name>Gui::Svg</name>
    <message>
        <source>SVG export is not available on Windows. Choose PNG or PDF.</source>
        <translation>L’export SVG n’est pas disponible sous Windows. Choisissez PNG ou PDF.</translation>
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
    <name>Gui::TaskStrip</name>
    <message>
        <source>Tasks</source>
        <translation>Tâches</translation>
    </message>
    <message>
        <source>Details</source>
        <translation>Détails</translation>
    </message>
    <message>
        <source>Plan again</source>
        <translation>Recalculer</translation>
    </message>
    <message>
        <source>Dismiss</source>
        <translation>Masquer</translation>
    </message>
    <message numerus="yes">
        <source>%n more</source>
        <translation>
            <numerusform>%n autre</numerusform>
            <numerusform>%n autres</numerusform>
        </translation>
    </message>
    <message>
        <source>Checking…</source>
        <translation>Vérification…</translation>
    </message>
    <message>
        <source>Step %1 of %2</source>
        <translation>Étape %1 sur %2</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Annuler</translation>
    </message>
    <message>
        <source>Cancel…</source>
        <translation>Annuler…</translation>
    </message>
    <message>
        <source>No task running</source>
        <translation>Aucune tâche en cours</translation>
    </message>
    <message>
        <source>Dismiss all</source>
        <translation>Tout masquer</translation>
    </message>
    <message>
        <source>Last: %1 (%2)</source>
        <translation>Dernière tâche&#xa0;: %1 (%2)</translation>
    </message>
    <message>
        <source>%1: not confirmed (%2)</source>
        <translation>%1&#xa0;: résultat non confirmé (%2)</translation>
    </message>
    <message>
        <source>%1: failed (%2)</source>
        <translation>%1&#xa0;: échec (%2)</translation>
    </message>
    <message>
        <source>%1: unfinished (%2)</source>
        <translation>%1&#xa0;: action inachevée (%2)</translation>
    </message>
    <message>
        <source>%1: refused (%2)</source>
        <translation>%1&#xa0;: action refusée (%2)</translation>
    </message>
    <message>
        <source>%1: interrupted (%2)</source>
        <translation>%1&#xa0;: action interrompue (%2)</translation>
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
        <source>%n screenshot(s) saved in %1</source>
        <translation>
            <numerusform>%n capture enregistrée dans %1</numerusform>
            <numerusform>%n captures enregistrées dans %1</numerusform>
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
        <source>The live training cluster requires Linux, so a recording plays instead: node1 loses power, and node2 fences it and restarts its guests.</source>
        <translation>Le cluster d’entraînement interactif nécessite Linux. Un enregistrement est lu à la place&#xa0;: node1 perd son alimentation, puis node2 effectue son fencing et relance ses VM.</translation>
    </message>
    <message>
        <source>The live training cluster is not installed (binome-lab was not found), so a recording plays instead: node1 loses power, and node2 fences it and restarts its guests.</source>
        <translation>Le cluster d’entraînement interactif n’est pas installé (binome-lab est introuvable). Un enregistrement est lu à la place&#xa0;: node1 perd son alimentation, puis node2 effectue son fencing et relance ses VM.</translation>
    </message>
    <message>
        <source>Another training cluster is already running. Close its window or run “binome-lab down”, then try again.</source>
        <translation>Un autre cluster d’entraînement est déjà en cours d’exécution. Fermez sa fenêtre ou lancez «&#xa0;binome-lab down&#xa0;», puis réessayez.</translation>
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
        <source>Disconnect %1 from the quorum server</source>
        <translation>Déconnecter %1 du serveur de quorum</translation>
    </message>
    <message>
        <source>Reconnect the quorum link of %1</source>
        <translation>Rétablir le lien de quorum de %1</translation>
    </message>
    <message>
        <source>Unplug</source>
        <translation>Débrancher</translation>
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
    <message>
        <source>Unplug %1</source>
        <translation>Débrancher %1</translation>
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
        <translation>Prévu&#xa0;: redémarrage</translation>
    </message>
    <message>
        <source>Predicted: down until its node rejoins</source>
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
        <translation>%1. Résultat attendu vers %2.</translation>
    </message>
</context>
<context>
    <name>Gui::UpdateDialog</name>
    <message>
        <source>Check for updates</source>
        <translation>Recherche de mises à jour</translation>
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
        <source>Querying %1…</source>
        <translation>Interrogation de %1…</translation>
    </message>
    <message>
        <source>The update check failed.</source>
        <translation>La recherche de mises à jour a échoué.</translation>
    </message>
    <message>
        <source>There is no newer version.</source>
        <translation>Il n’y a pas de version plus récente.</translation>
    </message>
    <message>
        <source>The latest version is %1. You have %2.</source>
        <translation>La dernière version est la %1. Vous utilisez la %2.</translation>
    </message>
    <message>
        <source>Version %1 is available.</source>
        <translation>La version %1 est disponible.</translation>
    </message>
    <message>
        <source>You can copy the address above.</source>
        <translation>Vous pouvez copier l’adresse ci-dessus.</translation>
    </message>
    <message>
        <source>You are using version %1. Nothing was downloaded. See the release page for update instructions.</source>
        <translation>Vous utilisez la version %1. Rien n’a été téléchargé. La page de la nouvelle version décrit la procédure de mise à jour.</translation>
    </message>
    <message>
        <source>Cannot open a web browser.</source>
        <translation>Impossible d’ouvrir un navigateur.</translation>
    </message>
</context>
<context>
    <name>Gui::UpdateWatch</name>
    <message>
        <source>%1 Check the address in the settings.</source>
        <translation>%1 Vérifiez l’adresse des mises à jour dans les préférences.</translation>
    </message>
</context>
<context>
    <name>Gui::WelcomePage</name>
    <message>
        <source>Welcome to Binôme</source>
        <translation>Bienvenue dans Binôme</translation>
    </message>
    <message>
        <source>Is the service up? Is the data in sync? Would failover work?</source>
        <translation>Le service est-il disponible&#xa0;? Les données sont-elles synchronisées&#xa0;? La bascule fonctionnerait-elle&#xa0;?</translation>
    </message>
    <message>
        <source>Open the training cluster</source>
        <translation>Ouvrir le cluster d’entraînement</translation>
    </message>
    <message>
        <source>Add cluster…</source>
        <translation>Ajouter un cluster…</translation>
    </message>
    <message>
        <source>Enter the address of one node. Binôme discovers the rest of the cluster and shows the result before connecting to the other machines.</source>
        <translation>Saisissez l’adresse d’un nœud. Binôme détecte le reste de la configuration et l’affiche avant de se connecter aux autres machines.</translation>
    </message>
    <message>
        <source>Known clusters</source>
        <translation>Clusters enregistrés</translation>
    </message>
    <message>
        <source>Open</source>
        <translation>Ouvrir</translation>
    </message>
    <message>
        <source>Edit…</source>
        <translation>Modifier…</translation>
    </message>
    <message>
        <source>Remove…</source>
        <translation>Retirer…</translation>
    </message>
    <message>
        <source>Two simulated nodes and a quorum server on this computer. Cut a link or power off a node to see how the cluster reacts, at no risk.</source>
        <translation>Deux nœuds et un serveur de quorum simulés sur ce poste. Coupez un lien ou une alimentation pour observer sans risque la réaction du cluster.</translation>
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
        <translation>Alimentations et switchs</translation>
    </message>
    <message>
        <source>Simulation</source>
        <translation>Simulation</translation>
    </message>
    <message>
        <source>Drag connected devices here</source>
        <translation>Faites glisser ici les équipements raccordés</translation>
    </message>
    <message>
        <source>Unknown: a machine is unreachable</source>
        <translation>Inconnu&#xa0;: une machine est injoignable</translation>
    </message>
    <message>
        <source>Not a single point of failure</source>
        <translation>Aucun point unique de défaillance</translation>
    </message>
    <message>
        <source>Add a power supply or switch…</source>
        <translation>Ajouter une alimentation ou un switch…</translation>
    </message>
    <message>
        <source>Click a node, a BMC, a link or the quorum server to simulate its failure.</source>
        <translation>Cliquez sur un nœud, une carte IPMI, un lien ou le serveur de quorum pour simuler sa panne.</translation>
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
        <translation>Lancer le test</translation>
    </message>
    <message>
        <source>Causes this failure on the training cluster now</source>
        <translation>Provoque immédiatement cette panne sur le cluster d’entraînement</translation>
    </message>
    <message>
        <source>Run as a drill…</source>
        <translation>Lancer le test…</translation>
    </message>
    <message>
        <source>Opens a plan that cuts the power or the network of one node on the real cluster</source>
        <translation>Ouvre un plan qui coupe l’alimentation ou le réseau d’un nœud du cluster réel</translation>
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
        <source>Topology during the simulated failure</source>
        <translation>Topologie pendant la panne simulée</translation>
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
        <translation>Actualise&amp;r</translation>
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
        <translation>Vue en &amp;arborescence</translation>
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
        <translation>&amp;Rechercher une commande…</translation>
    </message>
    <message>
        <source>&amp;About Binôme</source>
        <translation>&amp;À propos de Binôme</translation>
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
        <translation>Lancer le &amp;fencing du nœud sélectionné…</translation>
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
        <translation>Enregistrer l’archive de &amp;diagnostic…</translation>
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
        <translation>Changer de thème (&amp;clair/sombre)</translation>
    </message>
    <message>
        <source>Switch &amp;English/French</source>
        <translation>Changer de langue (&amp;français/anglais)</translation>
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
        <source>&amp;Keep the overview visible on wide screens</source>
        <translation>&amp;Garder la vue d’ensemble visible sur grand écran</translation>
    </message>
    <message>
        <source>Copy details and &amp;evidence</source>
        <translation>Copier les détails et la sortie des &amp;commandes</translation>
    </message>
    <message>
        <source>Po&amp;wer on the selected node…</source>
        <translation>&amp;Allumer le nœud sélectionné…</translation>
    </message>
    <message>
        <source>Power &amp;off the selected node…</source>
        <translation>Forcer l’&amp;extinction du nœud sélectionné…</translation>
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
    <message>
        <source>Show the current &amp;task</source>
        <translation>Afficher la &amp;tâche en cours</translation>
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
        <source>Export the topology</source>
        <translation>Exporter la topologie</translation>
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
        <source>SVG image (*.svg)</source>
        <translation>Image SVG (*.svg)</translation>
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
        <source>The training cluster is temporary and has no settings.</source>
        <translation>Le cluster d’entraînement est temporaire et n’a pas de paramètres.</translation>
    </message>
    <message>
        <source>Open the training cluster first.</source>
        <translation>Ouvrez d’abord le cluster d’entraînement.</translation>
    </message>
    <message>
        <source>Exercises need the live training cluster (binome-lab).</source>
        <translation>Les exercices nécessitent le cluster d’entraînement interactif (binome-lab).</translation>
    </message>
    <message>
        <source>Select a machine first.</source>
        <translation>Sélectionnez d’abord une machine.</translation>
    </message>
    <message>
        <source>%1 is already connected.</source>
        <translation>%1 est déjà connecté.</translation>
    </message>
    <message>
        <source>Connecting to %1…</source>
        <translation>Connexion à %1…</translation>
    </message>
    <message>
        <source>End the simulation first (Esc).</source>
        <translation>Quittez d’abord la simulation (Échap).</translation>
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
        <translation>clé d’hôte non approuvée</translation>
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
        <source>no response</source>
        <translation>pas de réponse</translation>
    </message>
    <message>
        <source>refused</source>
        <translation>refusé</translation>
    </message>
    <message>
        <source>d MMM HH:mm</source>
        <extracomment>day of the month, short name of the month, time; as QLocale writes them</extracomment>
        <translation>d MMM HH:mm</translation>
    </message>
    <message>
        <source>not polled yet</source>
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
        <source>unreachable</source>
        <translation>injoignable</translation>
    </message>
    <message>
        <source>waiting for your input</source>
        <translation>en attente de votre saisie</translation>
    </message>
    <message>
        <source>membership unknown</source>
        <translation>appartenance inconnue</translation>
    </message>
    <message>
        <source>joining</source>
        <translation>en cours d’intégration</translation>
    </message>
    <message>
        <source>online</source>
        <translation>en ligne</translation>
    </message>
    <message>
        <source>leaving</source>
        <translation>en cours de sortie</translation>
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
        <translation>en redémarrage</translation>
    </message>
    <message>
        <source>stopped</source>
        <translation>arrêté</translation>
    </message>
    <message>
        <source>running</source>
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
        <source>quorum server</source>
        <translation>serveur de quorum</translation>
    </message>
</context>
</TS>
